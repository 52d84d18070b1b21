/** The first part of a hash that names a page other than a run. */
export const CONTENT_PAGE =
  /^(library|chapter|recap|check|logs|kips|versus|compare|questions|fidelity|glossary|transcript|handout|playlists|rules|drills|homework|submission|grade)$/;
