import { InputError } from '../../core/model';
import { slideFile } from '../../files/messages/slide-file';
import { checkPictureSize, pictureDataOf } from '../../files/slide-picture';

/** The data URL of a picture file that this browser can show. Rejects with InputError. */
export async function loadPicture(file: File): Promise<string> {
  checkPictureSize(file.size);
  try {
    const image = new Image();
    image.src = pictureDataOf(new Uint8Array(await file.arrayBuffer()));
    await image.decode();
    return image.src;
  } catch (error) {
    throw error instanceof DOMException ? new InputError('picture', slideFile().damaged) : error;
  }
}
