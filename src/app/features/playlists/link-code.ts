export { isLinkCode, linkCode, textOfCode } from '../../../files/link-code';
