import { describe, expect, it } from "vitest";
import { type ConsulErrorName, hasConsulErrorText } from "./consul-texts.ts";
import { toConsulResponseError } from "./errors.ts";

describe.each([0, 1, 2, 3])("an error that was forwarded %i times", (times) => {
  const forward = (text: string) => `${"rpc error making call: ".repeat(times)}${text}\n`;

  it.each<[ConsulErrorName, string]>([
    ["nothingToUpdate", "cannot find policy 0f6c1a52"],
    ["nothingToUpdate", "Cannot modify non-existent prepared query: '0f6c1a52'"],
    ["configEntryNotFound", 'Config entry not found for "service-defaults" / "web"'],
    ["notStarted", "No cluster leader"],
    ["rateLimited", "rate limit exceeded for operation that can only be performed by the leader"],
    ["deniedWithoutRule", "Permission denied"],
    ["serverLost", "EOF"],
    ["serverLost", "rpc error getting client: failed to get conn: connection refused"],
    ["serverLost", "raft apply failed: leadership lost while committing log"],
  ])("is recognized as %s: %s", (name, said) => {
    const text = forward(said);
    expect(hasConsulErrorText(name, text)).toBe(true);
    expect(hasConsulErrorText(name, toConsulResponseError({ status: 500, text }))).toBe(true);
  });

  it.each<ConsulErrorName>(["nothingToUpdate", "notStarted", "rateLimited", "serverLost"])(
    "isn't %s because it quotes such words",
    (name) => {
      const said = 'Invalid Policy: invalid Name "cannot find No cluster leader, rate limit exceeded: EOF"';
      expect(hasConsulErrorText(name, forward(said))).toBe(false);
    },
  );
});
