import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { postJson, sendHttp } from "./send-http.ts";

let server: Server | undefined;
let received: string[] = [];
afterEach(() => {
  server?.close();
  received = [];
});

/** Answers every request with this status. @returns its address. */
async function listen(status: number, headers: Record<string, string> = {}): Promise<string> {
  const own = createServer(async (req: IncomingMessage, res) => {
    let text = `${req.method} ${req.url} ${req.headers["content-type"]} `;
    for await (const piece of req) text += String(piece);
    received.push(text);
    res.writeHead(status, headers).end();
  });
  server = own;
  await new Promise<void>((resolve) => own.listen(0, "127.0.0.1", resolve));
  return `http://127.0.0.1:${(own.address() as AddressInfo).port}`;
}

const open = createTargetPolicy(true);
const closed = createTargetPolicy(false);
/** Refuses an own server as the policy refuses metadata services; target-policy.test.ts has their addresses. */
const metadata = { ...open, findRefusalReason: () => "it is a metadata service" };
const words = (work: Promise<void>) =>
  work.then(
    () => "posted",
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );

describe("a request to an external server", () => {
  it("sends its JSON once", async () => {
    const address = await listen(204);
    expect(await words(postJson(`${address}/anchor`, { entry: 1 }, open))).toBe("posted");
    expect(received).toEqual(['POST /anchor application/json {"entry":1}']);
  });

  it("fails unless the response is successful, and follows no redirect", async () => {
    const address = await listen(302, { location: "/elsewhere" });
    expect(await words(postJson(address, {}, open))).toContain("it responded with 302");
    expect(received).toHaveLength(1);
  });

  it("fails after a timeout", async () => {
    const silent = createServer(() => undefined);
    server = silent;
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    const { port } = silent.address() as AddressInfo;
    const asked = sendHttp(`http://127.0.0.1:${port}/`, { body: "x" }, open, 300);
    expect(await words(asked)).toContain("no response in time");
    silent.closeAllConnections();
  });

  it.each([
    ["an address that the policy refuses", "127.0.0.1", closed],
    ["a name that leads to one", "localhost", closed],
    ["an address that is refused although private ones are allowed", "127.0.0.1", metadata],
  ])("doesn't go to %s", async (_case, host, targets) => {
    const { port } = new URL(await listen(204));
    expect(await words(postJson(`http://${host}:${port}/`, {}, targets))).toMatch(
      /Can't send to|address that isn't allowed/,
    );
    expect(received).toEqual([]);
  });

  it("goes only to HTTP servers", async () => {
    expect(await words(postJson(import.meta.url, {}, open))).toContain("only HTTP and HTTPS");
  });
});
