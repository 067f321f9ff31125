import { describe, expect, it } from "vitest";
import { createUserInput, secondFactorInput, setupInput, toSafeNextPath } from "../contract.ts";

describe("the page to go on to after a sign-in", () => {
  it.each(["/", "/snapshots", "/snapshots?state=failed&q=a%20b#row", "/restores/r-1"])(
    "%j is a page of Snapkeep",
    (path) => {
      expect(toSafeNextPath(path)).toBe(path);
    },
  );
  it.each([
    "//evil.example",
    "/\\evil.example",
    "\\\\evil.example",
    "/\t/evil.example",
    "/\n/evil.example",
    "/.//evil.example",
    "/a/..//evil.example",
    "https://evil.example",
    "https:evil.example",
    "javascript:alert(1)",
    "evil.example",
    " /snapshots",
    "",
    undefined,
    null,
    ["/snapshots"],
  ])("%j is replaced by the start page", (text) => {
    expect(toSafeNextPath(text)).toBe("/");
  });
});

describe("the second step of a sign-in", () => {
  it.each([
    [{ code: "123 456" }, true],
    [{ recoveryCode: "abcde-fghij" }, true],
    [{}, false],
    [{ code: "123456", recoveryCode: "abcde-fghij" }, false],
    [{ code: "12345" }, false],
    [{ code: "１２３４５６" }, false],
  ])("accepts a code or a recovery code: %j", (input, good) => {
    expect(secondFactorInput.safeParse(input).success).toBe(good);
  });
});

describe("the first account", () => {
  const password = "a long pass phrase";

  it.each(["skt-1", " skt-1\n", "Setup token: skt-1", "setup token:skt-1 "])(
    "finds the setup token in %j",
    (setupToken) => {
      expect(setupInput.parse({ setupToken, username: "ada", password }).setupToken).toBe("skt-1");
    },
  );
  it.each(["", " ", "Setup token: "])("needs one: %j", (setupToken) => {
    expect(setupInput.safeParse({ setupToken, username: "ada", password }).success).toBe(false);
  });
  it("gets its name in lower case, like all later accounts", () => {
    expect(setupInput.parse({ setupToken: "t", username: " Ada ", password }).username).toBe("ada");
    const grants = [{ role: "viewer" as const }];
    expect(createUserInput.parse({ name: "Night-Shift", grants }).name).toBe("night-shift");
  });
});
