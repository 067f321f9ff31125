import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { readJsonStrings } from "./json-strings.ts";

async function read(...chunks: Buffer[]): Promise<string[]> {
  const texts: string[] = [];
  await readJsonStrings(Readable.from(chunks), (bytes, start, end) =>
    texts.push(bytes.toString("utf8", start, end)),
  );
  return texts;
}

it("reads the same texts wherever the chunks end", async () => {
  const list = Buffer.from('[\n "a/b", "", "\\u003c\\"]\\\\", "ä😀"\n]\n');
  for (let at = 0; at <= list.length; at += 1)
    expect(await read(list.subarray(0, at), list.subarray(at))).toEqual(["a/b", "", '<"]\\', "ä😀"]);
});

it.each(["", '["a", "b"', '["a", "b', '["a"]rpc error', "<html>", '[{"a":1}]'])(
  "refuses %j",
  async (text) => {
    await expect(read(Buffer.from(text))).rejects.toMatchObject({ code: expect.stringMatching(/^consul_/) });
  },
);
