import { writeFileSync } from "node:fs";
import { encodeMsgpack, writeArchive } from "#testing/data/archive-writer.ts";

const kvsType = 2;

function encodeText(text: string): Buffer {
  const bytes = Buffer.from(text);
  // Both kinds of strings have less than 32 bytes here, so the first byte contains the length.
  return Buffer.concat([Buffer.from([0xa0 + bytes.length]), bytes]);
}

const field = {
  start: Buffer.concat([Buffer.from([kvsType, 0x87]), encodeText("CreateIndex")]),
  key: Buffer.concat([encodeText("Flags"), Buffer.from([0]), encodeText("Key")]),
  modified: Buffer.concat([encodeText("LockIndex"), Buffer.from([0]), encodeText("ModifyIndex")]),
  value: Buffer.concat([encodeText("Session"), encodeText(""), encodeText("Value")]),
};

function encodeIndex(index: number): Buffer {
  const number = Buffer.alloc(5);
  number[0] = 0xce;
  number.writeUInt32BE(index, 1);
  return number;
}

function encodeRecord(key: string, index: number, isNext: boolean): Buffer {
  const isChanged = isNext && index % 97 === 0;
  return Buffer.concat([
    field.start,
    encodeIndex(index),
    field.key,
    encodeText(key),
    field.modified,
    encodeIndex(isChanged ? 1_000_000 + index : index),
    field.value,
    encodeText(`${isChanged ? "other" : "value"} ${index}`),
  ]);
}

const padNumber = (number: number, digits: number) => String(number).padStart(digits, "0");

/**
 * Writes an archive with a million small keys: 1,000 folders of 900 keys, and one of 100,000. With `isNext`: the same
 * after every 97th key got another value and a folder was removed. The records are assembled byte by byte, because
 * encoding a million objects takes a minute.
 */
export function writeManyKeys(file: string, isNext: boolean): void {
  const pieces: Buffer[] = [encodeMsgpack({ LastIndex: 1_000_000 })];
  for (let at = 0; at < 900_000; at++) {
    if (isNext && Math.floor(at / 900) === 500) continue;
    pieces.push(
      encodeRecord(
        `apps/team-${padNumber(Math.floor(at / 900), 4)}/key-${padNumber(at % 900, 4)}`,
        at + 1,
        isNext,
      ),
    );
  }
  for (let at = 0; at < 100_000; at++)
    pieces.push(encodeRecord(`flat/key-${padNumber(at, 6)}`, 900_001 + at, isNext));
  writeFileSync(file, writeArchive({ state: Buffer.concat(pieces) }));
}
