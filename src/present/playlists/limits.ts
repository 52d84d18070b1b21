/** What a playlist may hold; the pages say so before it is reached. */
export {
  PLAYLIST_ITEMS_MAX,
  PLAYLIST_NOTE_MAX,
  SLIDE_CODE_LINES_MAX,
  SLIDE_CODE_MAX,
  SLIDE_DESCRIPTION_MAX,
  SLIDE_HEADING_MAX,
  SLIDE_LINES_MAX,
  SLIDE_LINK_MAX,
  SLIDE_PICTURE_BYTES_MAX,
  SLIDE_TEXT_MAX,
  TITLE_LENGTH_MAX,
} from '#core/limits';
