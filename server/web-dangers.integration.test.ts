import { request } from "node:http";
import { afterAll, describe, expect, it } from "vitest";
import { administrator, startRuntime, systemCaller, type TestRuntime, userWith } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";

type Opened = { snapkeep: TestRuntime; server: TestServer };
const opened: Opened[] = [];
const shared = new Map<string, Opened>();
/** Those of the current test. */
let snapkeep: TestRuntime | undefined;
let server: TestServer | undefined;

afterAll(async () => {
  for (const one of opened) {
    await one.server.close();
    await one.snapkeep.remove();
  }
});

/** For tests that depend on what a server has seen before. */
async function openNew(env: Record<string, string> = {}): Promise<Opened> {
  snapkeep = await startRuntime({ consulAddress: "", env });
  server = await openTestServer(snapkeep.runtime);
  opened.push({ snapkeep, server });
  return { snapkeep, server };
}

/** Tests with the same settings share a server. */
async function open(env: Record<string, string> = {}): Promise<Opened> {
  const key = JSON.stringify(env);
  const one = shared.get(key) ?? (await openNew(env));
  shared.set(key, one);
  ({ snapkeep, server } = one);
  return one;
}

type Answer = { status: number; headers: Record<string, unknown>; text: string };

/** Can also send headers that `fetch` doesn't allow, such as Host. */
function ask(method: string, path: string, headers: Record<string, string> = {}): Promise<Answer> {
  const { port } = new URL(server?.origin ?? "");
  return new Promise((resolve, reject) => {
    const req = request({ host: "127.0.0.1", port, method, path, headers }, (res) => {
      let text = "";
      res.setEncoding("utf8").on("data", (piece: string) => {
        text += piece;
      });
      res.on("end", () => resolve({ status: res.statusCode ?? 0, headers: res.headers, text }));
    });
    req.on("error", reject).end();
  });
}

describe("behind a base URL with https", () => {
  it("browsers have to use https from then on, and only pages of the same origin may change anything", async () => {
    const { server } = await open({ SNAPKEEP_BASE_URL: "https://snapkeep.example" });
    const page = await ask("GET", "/");
    expect(page.headers["strict-transport-security"]).toBe("max-age=31536000; includeSubDomains");
    const change = (origin: string | null, more: Record<string, string> = {}) =>
      ask("PUT", "/stream/uploads/t-1.x", {
        Cookie: server.cookie,
        ...(origin === null ? {} : { Origin: origin }),
        ...more,
      });
    const wrong: [string | null, Record<string, string>?][] = [
      [null],
      ["null"],
      ["http://snapkeep.example"],
      ["https://snapkeep.example.evil.example"],
      ["https://evil.example", { Host: "evil.example" }],
      ["https://evil.example", { "X-Forwarded-Host": "evil.example" }],
      [server.origin],
    ];
    for (const [origin, more] of wrong)
      expect((await change(origin, more)).text, String(origin)).toContain("came from a different origin");
    expect((await change("https://snapkeep.example")).text).toContain("ticket_invalid");
  });

  it.each([
    [
      "comes from another origin",
      "http://127.0.0.1",
      "0",
      /Open Snapkeep at https:\/\/snapkeep\.example, or/,
    ],
    ["is too large", "https://snapkeep.example", "1048577", /larger than 1 MB/],
  ])(
    "an action that %s is refused in a form that Next hands to the page",
    async (_, origin, bytes, words) => {
      await open({ SNAPKEEP_BASE_URL: "https://snapkeep.example" });
      const headers = { Origin: origin, "Next-Action": "1", "Content-Length": bytes };
      const answer = await ask("POST", "/sign-in", headers);
      expect(answer.headers["content-type"]).toBe("text/plain");
      expect(JSON.parse(answer.text).detail).toMatch(words);
    },
  );
});

it("a browser stops requiring https when that is turned off", async () => {
  await open({ SNAPKEEP_BASE_URL: "https://snapkeep.example", SNAPKEEP_HSTS: "false" });
  expect((await ask("GET", "/")).headers["strict-transport-security"]).toBe("max-age=0");
});

it("an idle connection stays longer than the 600 s of Google's load balancers", async () => {
  await open();
  const { headers } = await ask("GET", "/healthz", { Connection: "keep-alive" });
  expect(Number(/^timeout=(\d+)$/.exec(String(headers["keep-alive"]))?.[1])).toBeGreaterThan(600);
});

describe("without a base URL", () => {
  it("https isn't required, and the page's own host counts, regardless of proxy headers", async () => {
    const { server } = await open();
    expect((await ask("GET", "/")).headers["strict-transport-security"]).toBeUndefined();
    const forged = await ask("PUT", "/stream/uploads/t-1.x", {
      Cookie: server.cookie,
      Origin: "https://evil.example",
      "X-Forwarded-Host": "evil.example",
    });
    expect(forged.status).toBe(403);
  });
});

/** The logged address of the last request. */
async function loggedAddress(headers: Record<string, string>): Promise<string | undefined> {
  const { cookie = "" } = server ?? {};
  const made = await snapkeep?.execute(
    "snapshots.beginUpload",
    { fileName: "a.snap", bytes: 3 },
    server?.user,
  );
  await ask("PUT", made?.url ?? "", {
    Cookie: cookie,
    Origin: server?.origin ?? "",
    "Content-Length": "0",
    ...headers,
  });
  const rows = await snapkeep?.auditRows();
  return rows?.findLast((row) => row.action === "snapshot.upload" && row.door === "stream")?.address;
}

describe("the client's address", () => {
  const forged = { "X-Forwarded-For": "6.6.6.6", "X-Real-IP": "6.6.6.6", Forwarded: "for=6.6.6.6" };

  it("is that of the connection unless there is a trusted proxy, regardless of headers", async () => {
    await open();
    expect(await loggedAddress(forged)).toBe("127.0.0.1");
  });

  it("is the proxy's for all users if it isn't trusted, which administrators see with the setting to change", async () => {
    const { snapkeep } = await openNew();
    const findNotice = async (caller = administrator) => {
      await snapkeep.runtime.watch();
      return (await snapkeep.execute("alerts.list", {}, caller)).alarms.find(
        ({ condition }) => condition === "proxy",
      )?.detail;
    };
    expect(await findNotice()).toBeUndefined();
    await ask("GET", "/", { "X-Forwarded-For": "10.44.2.9" });
    expect(snapkeep.logLines.filter((line) => line.includes("SNAPKEEP_TRUSTED_PROXIES"))).toHaveLength(1);
    await expect.poll(() => findNotice()).toContain("Set SNAPKEEP_TRUSTED_PROXIES");
    expect(await findNotice(userWith("viewer"))).toBeUndefined();
  });

  it("is the one seen by trusted proxies, not one added by the client", async () => {
    await open({ SNAPKEEP_TRUSTED_PROXIES: "1" });
    expect(await loggedAddress({ "X-Forwarded-For": "6.6.6.6, 10.44.2.9" })).toBe("10.44.2.9");
    expect(await loggedAddress({ "X-Forwarded-For": "10.44.2.10" })).toBe("10.44.2.10");
    expect(await loggedAddress({})).toBe("127.0.0.1");
  });

  it("is found with or without the port that a proxy adds, and is that of the connection if the header is invalid", async () => {
    await open({ SNAPKEEP_TRUSTED_PROXIES: "1" });
    const seen = async (text: string) => loggedAddress({ "X-Forwarded-For": text });
    expect(await seen("10.44.2.9:50123")).toBe("10.44.2.9");
    expect(await seen("[2001:db8::7]:50123")).toBe("2001:db8::7");
    expect(await seen("::FFFF:10.44.2.9")).toBe("10.44.2.9");
    expect(await seen("<b>unknown</b>")).toBe("127.0.0.1");
  });

  it("is counted from the end with two of them", async () => {
    await open({ SNAPKEEP_TRUSTED_PROXIES: "2" });
    expect(await loggedAddress({ "X-Forwarded-For": "6.6.6.6, 10.44.2.9, 10.0.0.1" })).toBe("10.44.2.9");
  });
});

describe("too many requests", () => {
  it("are refused per address with the time to retry, but the health check is always answered", async () => {
    await openNew({ SNAPKEEP_REQUESTS_PER_MINUTE: "10", SNAPKEEP_TRUSTED_PROXIES: "1" });
    const from = (address: string) => ask("GET", "/stream/x", { "X-Forwarded-For": address });
    const statuses: number[] = [];
    for (let count = 0; count < 12; count += 1) statuses.push((await from("10.0.0.1")).status);
    expect(statuses.slice(0, 10)).not.toContain(429);
    expect(statuses.slice(10)).toEqual([429, 429]);
    const refused = await from("10.0.0.1");
    const afterS = Number(refused.headers["retry-after"]);
    expect(afterS).toBeGreaterThan(0);
    expect(afterS).toBeLessThanOrEqual(60);
    expect(JSON.parse(refused.text)).toMatchObject({ code: "rate_limited", retryable: true });
    const health = await ask("GET", "/healthz");
    for (const { headers } of [refused, health]) {
      expect(headers["content-security-policy"]).toContain("default-src 'self'");
      expect(headers).toMatchObject({ "x-content-type-options": "nosniff", "x-frame-options": "DENY" });
    }
    expect((await from("10.0.0.2")).status).toBe(401);
    // A made-up token doesn't get its own limit.
    const withToken = await ask("GET", "/stream/x", {
      "X-Forwarded-For": "10.0.0.1",
      Authorization: "Bearer skt_x",
    });
    expect(withToken.status).toBe(429);
    expect((await ask("GET", "/healthz", { "X-Forwarded-For": "10.0.0.1" })).status).toBe(200);
  });
});

it("a valid token and a session have their own request limits, which leave that of their address alone", async () => {
  const { snapkeep, server } = await openNew({ SNAPKEEP_REQUESTS_PER_MINUTE: "10" });
  const input = { name: "ci", grants: [{ role: "viewer" as const }] };
  const createToken = async () => (await snapkeep.execute("tokens.create", input, systemCaller)).text;
  const countAllowed = async (headers: Record<string, string>) => {
    const answers = await Array.fromAsync({ length: 11 }, () => ask("GET", "/stream/x", headers));
    return answers.filter(({ status }) => status !== 429).length;
  };
  expect([
    await countAllowed({ Authorization: `Bearer ${await createToken()}` }),
    await countAllowed({}),
    await countAllowed({ "X-Consul-Token": await createToken() }),
    await countAllowed({ Cookie: server.cookie }),
    await countAllowed({ Cookie: `${server.cookie}; other=1` }),
    await countAllowed({ Cookie: "made=up" }),
  ]).toEqual([10, 10, 10, 10, 0, 0]);
});

describe("the request limit can't be bypassed", () => {
  const statuses = async (from: (at: number) => [path: string, address: string]) => {
    await openNew({ SNAPKEEP_REQUESTS_PER_MINUTE: "10", SNAPKEEP_TRUSTED_PROXIES: "1" });
    const all: number[] = [];
    for (let at = 0; at < 12; at += 1) {
      const [path, address] = from(at);
      all.push((await ask("GET", path, { "X-Forwarded-For": address })).status);
    }
    return all.slice(10);
  };

  it("with a path that begins like a static file", async () => {
    expect(await statuses(() => ["/_next/static/../../api/v1/session", "10.0.0.1"])).toEqual([429, 429]);
  });
  it("with another address of the same IPv6 network", async () => {
    expect(await statuses((at) => ["/stream/x", `2001:db8::${at}`])).toEqual([429, 429]);
  });
});

describe("the Origin", () => {
  const signIn = (headers: Record<string, string>, path = "/api/v1/sign-in") =>
    ask("POST", path, { Origin: "https://evil.example", "Content-Length": "0", ...headers });

  it("of another site is rejected for a sign-in, regardless of Authorization", async () => {
    await open();
    for (const authorization of ["Basic eDp5", "x", "Bearer skt_x"]) {
      expect((await signIn({ Authorization: authorization })).status, authorization).toBe(403);
      expect((await signIn({ Authorization: authorization }, "/api/v1/setup")).status).toBe(403);
      const around = "/api/v1/x/../sign-in";
      expect((await signIn({ Authorization: authorization }, around)).status).toBe(403);
      expect((await signIn({ Authorization: authorization }, "/api/v1/../../sign-in")).status).toBe(403);
    }
  });

  it("doesn't matter to a program with a token alone: no page can make a browser send one", async () => {
    await open();
    expect((await signIn({ Authorization: "Bearer skt_x" }, "/api/v1/snapshots/upload")).status).toBe(401);
    expect((await signIn({ Authorization: "Basic eDp5" }, "/api/v1/snapshots/upload")).status).toBe(403);
  });

  it("is checked for a request with a cookie, even if a proxy adds a Bearer token to every request", async () => {
    const { server } = await open();
    const added = { Authorization: "Bearer eyJhbGciOiJSUzI1NiJ9.e30.x", Cookie: server.cookie };
    expect((await signIn(added, "/api/v1/snapshots/upload")).status).toBe(403);
  });
});

describe("addresses entered by users", () => {
  it.each([
    "http://169.254.1.1",
    "http://[fd00::11]:8500",
    "http://2851995905",
    "http://0x7f000001",
    "0.0.0.0:8500",
  ])("%s is rejected, or checked as the address it stands for", async (address) => {
    const { snapkeep } = await open({ SNAPKEEP_PRIVATE_TARGETS: "false" });
    const work = snapkeep.execute("clusters.test", { name: "target", addresses: [address] });
    await expect(work).rejects.toMatchObject({ code: "invalid_input", field: "addresses" });
  });

  it("a name is checked by its resolved addresses", async () => {
    const { snapkeep } = await open({ SNAPKEEP_PRIVATE_TARGETS: "false" });
    const report = await snapkeep.execute("clusters.test", {
      name: "target",
      addresses: ["http://localhost:1"],
    });
    expect(report.ok).toBe(false);
    expect(report.checks[0]?.detail).toContain("resolves to an address that isn't allowed");
  });
});
