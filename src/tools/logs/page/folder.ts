import type { ReadInput } from './reading/protocol';

/** A chosen or dropped file under its path, or every file in a dropped folder. */
export async function inputsOf(item: File | FileSystemEntry): Promise<readonly ReadInput[]> {
  if (item instanceof File) return [{ name: item.webkitRelativePath || item.name, file: item }];
  if (isFile(item)) {
    const file = await new Promise<File>((resolve, reject) => {
      item.file(resolve, reject);
    });
    return [{ name: item.fullPath.slice(1), file }];
  }
  const reader = (item as FileSystemDirectoryEntry).createReader();
  const inputs: ReadInput[] = [];
  // A reader returns a folder's entries in batches, and then an empty one.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (batch.length === 0) return inputs.sort((one, other) => one.name.localeCompare(other.name));
    inputs.push(...(await Promise.all(batch.map(inputsOf))).flat());
  }
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}
