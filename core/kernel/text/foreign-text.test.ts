import { describe, expect, it } from "vitest";
import { formatFullMessage, revealServerMessage } from "../errors.ts";
import { createRedactedRemoteError, extractUrlSecrets, redactSentSecrets } from "./foreign-text.ts";

const secret = "a+b/c=d&e f<'é\"";
const base64 = (text: string) => Buffer.from(text).toString("base64");

describe("a secret that another server repeats is removed", () => {
  it.each([
    ["as it is", secret],
    ["percent-encoded", encodeURIComponent(secret)],
    ["percent-encoded in small letters", encodeURIComponent(secret).toLowerCase()],
    ["percent-encoded twice", encodeURIComponent(encodeURIComponent(secret))],
    ["as a form has it", String(new URLSearchParams({ x: secret })).slice(2)],
    ["in JSON", JSON.stringify(secret).slice(1, -1)],
    [
      "in JSON that escapes more",
      JSON.stringify(secret).slice(1, -1).replaceAll("/", "\\/").replace("&", "\\u0026"),
    ],
    [
      "in HTML",
      secret
        .replaceAll("&", "&amp;")
        .replaceAll("<", "&lt;")
        .replaceAll('"', "&quot;")
        .replaceAll("'", "&#x27;"),
    ],
  ])("%s", (_words, text) => {
    expect(redactSentSecrets(`wrong key ${text}.`, [secret])).toBe("wrong key [redacted].");
  });

  it.each(["", "u:", "us:", "use:", "user:"])("in the Base64 behind %j", (before) => {
    const password = "correct horse battery";
    const said = redactSentSecrets(`refused ${base64(`${before}${password}`)}`, [password]);
    expect(said).toContain("[redacted]");
    expect(Buffer.from(said.split(" ")[1] ?? "", "base64").toString()).not.toMatch(/horse|batt/);
  });

  it("and the longer one first, if one contains another", () => {
    expect(redactSentSecrets("sv=1&sig=abcdef", ["abcdef", "sv=1&sig=abcdef"])).toBe("[redacted]");
  });

  it("only as a separate word, if it is very short", () => {
    expect(redactSentSecrets("a bad password: a", ["a"])).toBe("[redacted] bad password: [redacted]");
  });

  it("by the name of its header or parameter, if Snapkeep doesn't know its value", () => {
    const said = '{"x-amz-security-token":"IQoJb3","Authorization":"Bearer tk_1"} ?sig=Ab%2B&x=1';
    expect(redactSentSecrets(said, [])).toBe(
      '{"x-amz-security-token":"[redacted]","Authorization":"[redacted]"} ?sig=[redacted]&x=1',
    );
  });

  it.each([
    ["Authorization: Bearer word", "Authorization: [redacted]"],
    ["Authorization: SharedKey account:Ab+1=", "Authorization: [redacted]"],
    ["X-Amz-Security-Token: IQoJb3\\/x", "X-Amz-Security-Token: [redacted]"],
    ["?sig=word", "?sig=[redacted]"],
    ['{"What":"key \\"a?sig=1\\" is gone"}', '{"What":"key \\"a?sig=[redacted]\\" is gone"}'],
  ])("by its name in %s", (said, redacted) => {
    expect(redactSentSecrets(said, [])).toBe(redacted);
  });

  it.each([
    "Permission denied: token with AccessorID '1' lacks permission 'acl:write'",
    "requests that require authorization: ACL not found",
    "error validating signature: failed to verify id token",
  ])("but ordinary text about tokens and signatures stays: %s", (said) => {
    expect(redactSentSecrets(said, ["", " ", null, undefined, "hunter2"])).toBe(said);
  });

  it.each([
    ["leader", "No cluster leader for leader 7", "No cluster leader for [redacted] 7"],
    ["leader 7", "No cluster leader 7", "No cluster [redacted]"],
    ["7 No cluster leader", "7 No cluster leader", "[redacted]"],
  ])("unless %j is within a recognized phrase", (password, said, redacted) => {
    expect(redactSentSecrets(said, [password], ["No cluster leader"])).toBe(redacted);
  });
});

it("all of an address but its host is secret", () => {
  const secrets = extractUrlSecrets(
    "https://user:pass%40word@hooks.example/services/T0%2B1/xyzXYZ123?key=aaaabbbb",
  );
  const said = redactSentSecrets(
    "hooks.example: no /services/T0%2B1/xyzXYZ123 for user with pass@word; xyzXYZ123, aaaabbbb",
    secrets,
  );
  expect(said).toBe("hooks.example: no [redacted] for [redacted] with [redacted]; [redacted], [redacted]");
});

it("a failure has its own message for every user, and the other server's message for administrators and the log", () => {
  const cause = Object.assign(new Error("PUT /c?sig=Ab+1 failed"), { request: { url: "/c?sig=Ab+1" } });
  const failure = createRedactedRemoteError(
    { code: "storage_failed", userMessage: "Can't write to c." },
    { said: "no\n such key Ab%2b1", secrets: ["Ab+1"], cause },
  );
  expect(failure.userMessage).toBe("Can't write to c.");
  expect(formatFullMessage(failure)).toBe("Can't write to c: no such key [redacted].");
  expect(revealServerMessage(failure)).toMatchObject({
    userMessage: formatFullMessage(failure),
    code: "storage_failed",
  });
  const logged = [failure, failure.cause].map(
    (error) => `${error} ${(error as Error).stack} ${JSON.stringify(error)}`,
  );
  expect(logged.join()).not.toMatch(/Ab(\+|%2b)1/i);
});
