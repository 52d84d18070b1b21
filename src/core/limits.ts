/** Every limit of isrscope, by name. Each is checked where data enters, and the message names the field. */

/** Brokers of one cluster; more do not fit the stage. */
export const BROKERS_MAX = 6;
/** Topics of one cluster, and partitions of all its topics. */
export const TOPICS_MAX = 3;
export const PARTITIONS_MAX = 12;
/** Characters of a topic's name, as in Kafka. */
export const TOPIC_NAME_MAX = 249;
/** Keys that a producer uses in turn. */
export const KEYS_MAX = 24;
/** Largest broker id a person may configure; the stage writes ids in a small circle. */
export const BROKER_ID_MAX = 999;
/** Voters of the controller quorum. */
export const VOTERS_MAX = 5;
/** Characters of a zone's name. */
export const ZONE_NAME_MAX = 40;
/** Records in one produced batch. */
export const BATCH_RECORDS_MAX = 100;
/** Characters of one record value. */
export const VALUE_LENGTH_MAX = 200;
/** Commands of one run; beyond it a run is refused, never cut. */
export const RUN_STEPS_MAX = 200_000;
/** Frames of one run. A command that would make more is rejected, and a larger stored run opens only on request. */
export const RUN_FRAMES_MAX = 500_000;
/** Likewise the messages and timers that one run handles. Most make no frame, but all of them are replayed. */
export const RUN_WORK_MAX = 3_000_000;
/** Messages and timers at which live play pauses, which leaves room for commands. */
export const LIVE_WORK_MAX = 2_500_000;
/** Frames at which live play pauses. Opening a run replays all of them. */
export const LIVE_FRAMES_MAX = 150_000;
/** Cluster time at which live play pauses: six hours. An idle cluster makes no frames, but its heartbeats are replayed. */
export const LIVE_MS_MAX = 21_600_000;
/** Largest number a field accepts: offsets, ms, bytes, epochs (exact as a JavaScript number, small enough to add). */
export const NUMBER_MAX = 1_000_000_000_000_000;
/** Characters of a producer's name. */
export const PRODUCER_NAME_MAX = 40;
/** Bytes of a run file that may be opened. */
export const RUN_FILE_BYTES_MAX = 64 * 1024 * 1024;
/** Characters of a run's title. */
export const TITLE_LENGTH_MAX = 120;
/** Items of a playlist. */
export const PLAYLIST_ITEMS_MAX = 200;
/** Characters of a note in a playlist. */
export const PLAYLIST_NOTE_MAX = 2_000;
/** Characters of a slide's heading and of its text, and the lines of that text. More do not fit a screen. */
export const SLIDE_HEADING_MAX = 80;
export const SLIDE_TEXT_MAX = 500;
export const SLIDE_LINES_MAX = 6;
/** Bytes of a playlist's text, as a file or unpacked from a link. */
export const PLAYLIST_BYTES_MAX = 1024 * 1024;
/** Records of a message that the stage draws. */
export const MESSAGE_RECORDS_SHOWN = 4;
/** The waiting requests that a view lists. It only counts the others. */
export const WAITERS_LISTED = { oldest: 8, newest: 40 } as const;
/** The messages of one kind on one direction of a link that a view lists. It only counts the others. */
export const MESSAGES_LISTED = { oldest: 24, newest: 24 } as const;
/** Events after which a preview ends. */
export const PREVIEW_EVENTS_MAX = 25_000;
/** Records of the metadata log that a cluster remembers one by one. */
export const METADATA_RECORDS_KEPT = 32;
/** Records of one log that travel to the page for one frame. */
export const WINDOW_RECORDS_MAX = 400;
/** Virtual ms that one command may let pass in a cluster of processes, where every ms may bring something. */
export const CLUSTER_STEP_MS_MAX = 600_000;
/** Longest time that a cluster's configuration may name: a day. */
export const CLUSTER_TIME_MAX_MS = 86_400_000;
/** Shortest interval of what a cluster does again and again, so that a step stays of a bearable length. */
export const CLUSTER_INTERVAL_MIN_MS = 10;
/** Characters of a timer's name. */
export const TIMER_NAME_MAX = 40;
/** Producers and consumers of one run, together. */
export const CLIENTS_MAX = 24;
/** The newest records of a producer or consumer that the view holds. */
export const CLIENT_RECORDS_SHOWN = 8;
/** Characters of a client setting's name or value. */
export const SETTING_LENGTH_MAX = 80;
/** Shortest interval at which a producer sends by itself. */
export const SEND_INTERVAL_MIN_MS = 50;

/** How long the clock runs at most while it waits for a condition, unless the user says otherwise, in virtual ms. */
export const RUN_LIMIT_MS = 60_000;
