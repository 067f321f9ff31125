import { crc32, deflateRawSync } from "node:zlib";

/** Writes a zip file. The method 8 deflates, and the lowest bit of the flags marks a member as encrypted. */
export function writeZip(members: Record<string, Buffer | string>, { method = 8, flags = 0 } = {}): Buffer {
  let files = Buffer.alloc(0);
  let directory = Buffer.alloc(0);
  for (const [text, content] of Object.entries(members)) {
    const name = Buffer.from(text);
    const data = method === 8 ? deflateRawSync(content) : Buffer.from(content);
    const local = record("PK\x03\x04", 30);
    local.writeUInt16LE(20, 4);
    local.writeUInt16LE(flags, 6);
    local.writeUInt16LE(method, 8);
    local.writeUInt32LE(crc32(content), 14);
    local.writeUInt32LE(data.length, 18);
    local.writeUInt32LE(Buffer.byteLength(content), 22);
    local.writeUInt16LE(name.length, 26);
    const entry = record("PK\x01\x02", 46);
    local.copy(entry, 6, 4);
    entry.writeUInt32LE(files.length, 42);
    files = Buffer.concat([files, local, name, data]);
    directory = Buffer.concat([directory, entry, name]);
  }
  const end = record("PK\x05\x06", 22);
  for (const at of [8, 10]) end.writeUInt16LE(Object.keys(members).length, at);
  end.writeUInt32LE(directory.length, 12);
  end.writeUInt32LE(files.length, 16);
  return Buffer.concat([files, directory, end]);
}

const record = (signature: string, bytes: number): Buffer => Buffer.concat([Buffer.from(signature)], bytes);
