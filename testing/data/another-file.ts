let filesMade = 0;

/** The same snapshot with another time in its gzip header, so that Snapkeep doesn't know the file. */
export function toAnotherFile(archive: Buffer): Buffer {
  const file = Buffer.from(archive);
  file.writeUInt32LE(++filesMade, 4);
  return file;
}
