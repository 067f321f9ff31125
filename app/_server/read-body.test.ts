import { describe, expect, it } from "vitest";
import { readJsonObjectBody } from "./read-body.ts";

const kb = 1024;

/** A body of unknown length. */
function endless(): { body: ReadableStream<Uint8Array<ArrayBuffer>>; givenBytes: () => number } {
  let givenBytes = 0;
  const body = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull(controller) {
      givenBytes += 64 * kb;
      controller.enqueue(new Uint8Array(64 * kb).fill(97));
    },
  });
  return { body, givenBytes: () => givenBytes };
}
const textBody = (text: string) => new Request("http://any", { method: "POST", body: text });

describe("the body of a request", () => {
  it("without a length is read no further than is allowed", async () => {
    const { body, givenBytes } = endless();
    await expect(readJsonObjectBody({ headers: new Headers(), body })).rejects.toMatchObject({
      code: "too_large",
    });
    expect(givenBytes()).toBeLessThan(1_000 * kb);
  });

  it("is an object, with any characters and split at any position", async () => {
    const bytes = new TextEncoder().encode('{"username":"größe 🔑"}');
    const body = new ReadableStream<Uint8Array<ArrayBuffer>>({
      start(controller) {
        for (const byte of bytes) controller.enqueue(new Uint8Array([byte]));
        controller.close();
      },
    });
    expect(await readJsonObjectBody({ headers: new Headers(), body })).toEqual({ username: "größe 🔑" });
    expect(await readJsonObjectBody(textBody(""))).toEqual({});
  });

  it("is no internal error if the caller hangs up", async () => {
    const body = new ReadableStream({ pull: (controller) => controller.error(new Error("aborted")) });
    await expect(readJsonObjectBody({ headers: new Headers(), body })).rejects.toMatchObject({
      code: "invalid_input",
    });
  });

  it.each(["[]", "null", '"text"', "{", "1"])(
    "%s is refused, and the error doesn't quote it",
    async (text) => {
      await expect(readJsonObjectBody(textBody(text))).rejects.toMatchObject({
        code: "invalid_input",
        message: "The request body must be a JSON object.",
      });
    },
  );
});
