import { messages } from '#i18n/messages';

/** The slides and speaker notes of the talk in which the audience designs the protocol. */
export const inventTalk = messages('invent-talk', {
  title: 'Invent Kafka’s replication',
  subtitle: 'You make eight decisions, and a simulator plays out each one',
  welcome:
    'Say that nobody needs to know Kafka, and that wrong choices are the most useful ones.\nAt each decision, take a vote and press the winner’s number. Another number plays that choice too. With only a clicker, all choices play in turn.',
  goalHeading: 'Once we have said “saved”, the order stays saved',
  goalText:
    'You run a small online shop, and this morning it lost a paid order.\nThat must never happen again.',
  goalNote:
    'Tell it as a story: the customer paid, she saw a green tick, and a server crashed. The heading is our whole specification. We will judge every choice by it.',
  copiesHeading: 'Disks die',
  copiesText:
    'The shop, or producer, sends each order to a server, or broker.\nThe broker appends it to a log, and acknowledges it: “saved”.\nYou have two spare machines.',
  copiesNote:
    'Prepare the picture: each row will be a broker, and each square an order. The shop is labelled as the producer. Every day starts with “a”, “b” and “c”, and then brings “d”.',
  copiesQuestion: 'How many brokers keep each order?',
  copiesVote:
    'This is a warm-up, so get every hand in the air. Then press 1 or 2. Choice 2 is the one to keep.',
  'copies-one':
    'Watch broker 1’s log when the disk dies. We lose the three old orders as well as the new one. Press 2 for the same day with three copies.',
  'copies-three':
    'The crown marks the leader, and a question mark is a follower asking for more. Broker 1 returns empty, and copies everything back. Who picked broker 2? We will come to that.',
  copiesName: 'Three copies: replication',
  copiesRule:
    'One leader takes every order and settles the sequence.\nIts followers fetch from it, and one of them can take over.',
  copiesClosing:
    'Give Kafka’s words: an order is a record, the log is a partition, and each copy is a replica. Then admit that copies help only if the followers fetch in time.',
  savedHeading: 'The customer is waiting',
  savedText:
    'For a moment, only the leader has a new order.\nToday its network to the other brokers fails at that moment.',
  savedNote:
    'Stress that the leader can still hear the shop, and does not know that anything is wrong. Meanwhile, the customer is watching a spinner.',
  savedQuestion: 'When does the leader say “saved”?',
  savedVote:
    'Argue for speed, so that the vote is not unanimous. Then press 1 or 2. Choice 2 is the one to keep.',
  'saved-leader':
    'Stop when the shop hears “saved”, and count the copies of “d”. The next leader has never heard of that order. Press 2 to see what waiting changes.',
  'saved-everyone':
    'Broker 1 still has to delete “d”. But we had promised nothing, so the shop sends the order again.',
  savedName: 'Wait for the copies: acks=all',
  savedRule:
    'An order that has all its copies is committed.\nThe high watermark marks where the committed orders end.\nOnly those are acknowledged, and only those can be read.',
  savedClosing:
    'Saying “saved” at once is acks=1, and each producer chooses for itself. Ask people to remember the high watermark for the last decision.',
  repeatsHeading: 'The shop hears nothing',
  repeatsText:
    'Either the order was lost, or the response was.\nThe shop cannot tell which, so it sends the order again.',
  repeatsNote:
    'Ask who has ever pressed a payment button twice because nothing happened. Our last fix relies on exactly that.',
  repeatsQuestion: 'An order comes in. What does the leader do?',
  repeatsVote:
    'Ask those who want a check how it would work. Some customers do want two teapots. Then press 1 or 2. Choice 2 is the one to keep.',
  'repeats-stored':
    'We can see three copies of “d”, but the shop cannot. Let the audience spot the second “d”. Press 2 for the same retry with a check.',
  'repeats-recognized':
    'We can see three copies of “d”, but the shop cannot. When the retry arrives, point out that no log grows. The shop gets an ordinary success.',
  repeatsName: 'Number the orders: idempotence',
  repeatsRule:
    'The shop labels each order with its own ID and a sequence number.\nA leader that has seen that label stores nothing, and says “saved”.',
  repeatsClosing:
    'The labels are in the log, so a new leader knows them too. This covers only the producer’s own retries. A customer who clicks twice is still your problem.',
  waitingHeading: 'A follower stays down',
  waitingText:
    'Every order now needs all three brokers.\nOn Tuesday a power supply burns out. The new one comes on Friday.',
  waitingNote:
    'Remind the audience that we have only just learned to wait for everyone. Let them feel the conflict before you show the choices.',
  waitingQuestion: 'A follower is gone. What about new orders?',
  waitingVote:
    'Ask one person from each side what they are afraid of. Then press 1 or 2. Choice 1 is the one to keep.',
  'waiting-everyone':
    'Nothing is lost, and nothing is sold until Friday. With three machines, we now have three ways to close the shop. Press 1 to go on without the follower.',
  'waiting-others':
    'The shop stays open. At the end, point at broker 3’s shorter log, and ask what would happen if that broker became the leader on Friday.',
  waitingName: 'Keep a list: the in-sync replicas, or ISR',
  waitingRule:
    'The leader waits for everyone on the list, and for nobody else.\nA broker that falls behind leaves the list until it has caught up.\nA separate controller picks each new leader from the list.',
  waitingClosing:
    'This is the central idea: whoever is on the list has every committed order. From now on, the list is an outline around its brokers. If someone suggests a majority, that needs five copies to survive two failures.',
  minimumHeading: 'The list can shrink to one',
  minimumText:
    'Both followers lose their network, and leave the ISR.\nThe leader now waits only for itself.',
  minimumNote:
    'The leader asks everyone on the list, and finds that it agrees with itself. We could reject orders when the list is too short, but that closes the shop more often.',
  minimumQuestion: 'How many must be in sync to take an order?',
  minimumVote:
    'The leader counts as one. Do not mention that its disk is about to die. Press 1, 2 or 3. Choice 2 is the one to keep.',
  'minimum-one':
    'Before broker 1 leads again, ask how many orders we will lose. It is all four, because the followers match an empty leader. Press 2 to compare.',
  'minimum-two':
    'The rejection is what saves us. Broker 3 can safely lead although it left the ISR, because nothing was committed after that. Kafka calls it an eligible leader replica. Only new clusters from Kafka 4.1 have those by default.',
  'minimum-three':
    'This survives today. But remind the audience of Tuesday: with three, one burnt-out power supply closes the shop again. Press 2 to show that two are enough.',
  minimumName: 'Set a minimum: min.insync.replicas=2',
  minimumRule:
    'One broker can be away, and the shop stays open.\nNo acknowledged order depends on a single disk.',
  minimumClosing:
    'This is only a lower limit: with three in sync, the leader waits for all three. Ask for a guess at Kafka’s default. It is 1.',
  electionHeading: 'Only a stale broker is left',
  electionText:
    'Broker 3 crashes, and misses an order.\nAs it returns, the other two drop off the network.\nThey may be back in a minute, or never.',
  electionNote:
    'Put the audience on call: it is three in the morning, one machine is healthy, and the manager wants to know why the shop is closed.',
  electionQuestion: 'May the stale broker lead?',
  electionVote:
    'Vote once for payments, and once for page views. Then press 1 or 2. Choice 1 is the one to keep.',
  'election-unclean':
    'Before the network is repaired, ask whether “d” will come back. No disk has failed, and yet both copies are deleted. Press 1 to wait instead.',
  'election-clean':
    'Stay for a moment where nobody leads, because that is the price. The order survives since a broker that has it returns. Press 2 to see what we avoided.',
  electionName: 'Wait for a safe leader: no unclean election',
  electionRule:
    'Followers make their logs match the leader’s.\nA stale leader therefore erases committed orders everywhere.',
  electionClosing:
    'Kafka waits by default, and each topic can choose otherwise. Make that decision before the outage.',
  listHeading: 'The leader gives up on a follower',
  listText:
    'Broker 2 stops fetching, and only the leader can see that.\nBrokers 1 and 3 have the order, and two copies are enough.\nBut broker 2 is still in the ISR.',
  listNote:
    'The controller only hears heartbeats, and broker 2 is still sending those. So the leader needs a say in the list.',
  listQuestion: 'Who takes a follower off the list?',
  listVote:
    'Make the case for the leader: it has the facts, and asking takes time. Then press 1 or 2. Choice 2 is the one to keep.',
  'list-leader':
    'Compare “My list” in broker 1’s row with the controller’s card. Broker 1 says “saved” from one list, and the controller elects broker 2 from the other. Press 2 to have only one list.',
  'list-controller':
    'The request is stuck, so broker 1 promises nothing. The hexagon counts elections, and is called the epoch. The request arrives with the old number. The shop takes its order to the real leader.',
  listName: 'Ask the controller: AlterPartition',
  listRule:
    'The leader proposes a change, and the controller decides.\nEvery election raises a number, the leader epoch.\nA proposal from an old epoch is rejected.',
  listClosing:
    'We cannot prevent two leaders, so we make the old one harmless. Someone will ask what happens when the controller dies. It is a quorum of three or five, and a standby takes over.',
  truncationHeading: 'A follower meets a new leader',
  truncationText:
    'The end of its log may hold orders that the new leader never got.\nIt knows a high watermark, up to which everything is committed.\nIt could drop the rest, and fetch it again.',
  truncationNote:
    'We have seen brokers delete orders to match a leader. The last decision is how they know what to delete.',
  truncationQuestion: 'What does the follower do with its log?',
  truncationVote:
    'Present the second choice as the simple and careful one. Then press 1 or 2. Choice 1 is the one to keep, but 2 is worth playing in any case.',
  'truncation-watermark':
    'Keep the audience’s eyes on broker 3. It has “d”, but has not yet heard that “d” is committed. An order that was on three machines ends up on none. Press 1 to compare.',
  'truncation-epochs':
    'Keep the audience’s eyes on broker 3. It gets no response from broker 2, so it deletes nothing, and still has “d” when it leads. Its high watermark trails the old leader’s, so “d” is hatched until a follower is back. Press 2 to see the careful choice fail.',
  truncationName: 'Ask first: truncation by leader epoch',
  truncationRule:
    'A follower’s high watermark trails the leader’s.\nSo the follower asks where its last epoch ends in the leader’s log.\nIt deletes only what comes after that.',
  truncationClosing:
    'Whoever chose the high watermark is in good company: Kafka did the same until version 0.11.',
  summaryHeading: 'You have invented Kafka’s replication',
  summary:
    'Keep three replicas, in three zones.\nProduce with acks=all and idempotence.\nSet min.insync.replicas=2, and leave unclean election off.\nEnable eligible leader replicas (ELR), or a dead disk can lose orders.\nThe ELR is on by default only in new clusters from Kafka 4.1.',
  closing:
    'End with a confession: “saved” never meant “on disk”. If all three brokers lose power together, an order can still vanish, hence the zones. Ask everyone to check their replication factor and their minimum, since both default to 1.\nThe ISR, the controller and epochs are built in, but eligible leader replicas (ELR) are not. Without them, the day on which the lone leader’s disk died loses three saved orders. Kafka 4.0 has them switched off, and Kafka 3.9 has none. The first command shows whether they are on, and the last enables them. Store the minimum in between, or Kafka copies the controller’s, which may be 1.',
});
