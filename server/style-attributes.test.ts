import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createStyleAttributeRenamer } from "./style-attributes.ts";

const renamed = (pieces: string[]): string => {
  const renamer = createStyleAttributeRenamer();
  const done = pieces.map((piece) => renamer.rewriteChunk(Buffer.from(piece)));
  return Buffer.concat([...done, renamer.flushPendingBytes()]).toString();
};

describe("style attributes", () => {
  it("are renamed to cssom, which has the same length", () => {
    const page = '<div style="--a:1"><p class="x" style="color:red">a style="b"</p></div>';
    expect(renamed([page])).toBe('<div cssom="--a:1"><p class="x" cssom="color:red">a cssom="b"</p></div>');
  });

  it("in escaped text and in data of scripts stay as they are", () => {
    const page = '<p>a style=&quot;b&quot;</p><script>push("{ style=\\"x\\" }")</script><style>a{}</style>';
    expect(renamed([page])).toBe(page);
  });

  it("are found wherever the HTML is split into chunks", async () => {
    const word = fc.constantFrom(' style="', " style", 'style="', " ", "é", "<b>", ' style="x" style="');
    await fc.assert(
      fc.property(fc.array(word), fc.array(fc.nat(60)), (words, cuts) => {
        const text = Buffer.from(words.join(""));
        const positions = [...new Set(cuts.map((cut) => Math.min(cut, text.length)))].sort((a, b) => a - b);
        const renamer = createStyleAttributeRenamer();
        const out: Buffer[] = [];
        let from = 0;
        for (const to of [...positions, text.length]) {
          out.push(Buffer.from(renamer.rewriteChunk(Buffer.from(text.subarray(from, to)))));
          from = to;
        }
        out.push(renamer.flushPendingBytes());
        expect(Buffer.concat(out).toString()).toBe(text.toString().replaceAll(' style="', ' cssom="'));
      }),
    );
  });
});
