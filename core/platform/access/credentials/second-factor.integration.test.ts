import { Secret, TOTP } from "otpauth";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  address,
  browserAfter,
  openAccess,
  password,
  sessionOf,
  type TestAccess,
  verdict,
} from "#testing/fixtures/access-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { SignInAnswer } from "../sign-in/sign-in.ts";

const wrongRecovery = "unauthenticated: This code is wrong or has already been used. Each code works once.";
const wrong = `${wrongRecovery} If new codes fail, too, check the clocks of your device and the Snapkeep host.`;
const tooLong = "unauthenticated: This sign-in has expired. Enter your password again.";
const periodMs = 30_000;

let fixture: TestAccess;
let userId: string;
let app: TOTP;
let recoveryCodes: string[];

beforeEach(async () => {
  fixture = await openAccess();
  userId = await fixture.addUser("ada", "administrator");
  const { secondFactor } = fixture.access.own;
  const begun = await fixture.db.transaction((tx) => secondFactor.beginAppSetup(userId, "ada", tx));
  app = new TOTP({ secret: Secret.fromBase32(begun.secret), algorithm: "SHA1", digits: 6, period: 30 });
  await notAtAnEdge();
  recoveryCodes = await fixture.db.transaction((tx) => secondFactor.confirmAppSetup(userId, codeNow(-1), tx));
});
afterEach(() => fixture.remove());

/** The sign-in library uses the real time, so the current code has to stay valid during the test. */
const notAtAnEdge = () =>
  waitFor("the next step", async () => (Date.now() % periodMs > periodMs - 10_000 ? null : true));

/** The current code, or one from a later period. */
const codeNow = (steps = 0) => app.generate({ timestamp: Date.now() + steps * periodMs });

async function firstStep(): Promise<Headers> {
  const answer = await fixture.signIn("ada");
  expect(answer).toMatchObject({ next: "code", caller: null });
  return browserAfter(answer);
}
const withCode = (browser: Headers, code: string, from = address) =>
  fixture.access.secondFactor({ code }, browser, from);
const withRecovery = (browser: Headers, recoveryCode: string) =>
  fixture.access.secondFactor({ recoveryCode }, browser, address);

describe("an authenticator app", () => {
  it("is set up with a link for apps or its QR code, and one correct code", async () => {
    const bob = await fixture.addUser("bob");
    const { secondFactor } = fixture.access.own;
    const begun = await fixture.db.transaction((tx) => secondFactor.beginAppSetup(bob, "bob", tx));
    const link = new URL(begun.uri);
    expect(link.protocol).toBe("otpauth:");
    expect(link.searchParams.get("secret")).toBe(begun.secret);
    expect(begun.secret).toMatch(/^[A-Z2-7]{32}$/);
    expect(begun.qr.path).toMatch(/^(?:M\d+ \d+h\d+v1H\d+z)+$/);
    const confirm = (code: string) =>
      verdict(fixture.db.transaction((tx) => secondFactor.confirmAppSetup(bob, code, tx)));
    expect(await confirm("000000")).toMatch(/^invalid_input: This code is wrong/);
    // The code isn't required before the setup is confirmed.
    expect((await fixture.signIn("bob")).next).toBe("done");
  });

  it("is requested after the password, which alone doesn't create a session", async () => {
    const browser = await firstStep();
    expect(await fixture.db.prisma.session.count()).toBe(0);
    expect(await fixture.access.authenticate(browser)).toBeNull();
    expect((await fixture.access.findPendingSecondFactor(browser))?.name).toBe("ada");
    const { caller, cookies } = sessionOf(await withCode(browser, codeNow()));
    expect(caller).toMatchObject({ name: "ada", signedInWith: "password and code" });
    expect(await fixture.access.authenticate(cookies)).toEqual(caller);
  });

  it("has codes that work once, also in another browser, and an older code never works again", async () => {
    const [one, two, three] = [await firstStep(), await firstStep(), await firstStep()];
    const code = codeNow();
    expect((await withCode(one, code)).next).toBe("done");
    expect(await verdict(withCode(two, code))).toBe(wrong);
    expect(await verdict(withCode(three, codeNow(-1)))).toBe(wrong);
    expect((await withCode(two, codeNow(1))).next).toBe("done");
  });

  it("has codes that admit only one of two simultaneous sign-ins", async () => {
    const browsers = [await firstStep(), await firstStep()];
    const verdicts = await Promise.all(browsers.map((browser) => verdict(withCode(browser, codeNow()))));
    expect(verdicts.sort()).toEqual(["ok", wrong]);
    expect(await fixture.db.prisma.session.count()).toBe(1);
  });

  it("can't be guessed: after five wrong codes, the sign-in also refuses the right one", async () => {
    const browser = await firstStep();
    for (let i = 0; i < 5; i += 1) expect(await verdict(withCode(browser, "000000"))).toBe(wrong);
    expect(await verdict(withCode(browser, codeNow()))).toMatch(/^rate_limited/);
    // The sign-in in progress in this browser is locked, too, even from another address.
    expect(await verdict(withCode(browser, codeNow(), "10.0.0.9"))).toBe(tooLong);
  });

  it("is locked after ten wrong codes in a row, from any addresses", async () => {
    for (let i = 0; i < 10; i += 1) {
      expect(await verdict(withCode(await firstStep(), "000000", `10.1.0.${i}`))).toBe(wrong);
    }
    expect(await verdict(withCode(await firstStep(), codeNow(), "10.2.0.1"))).toMatch(
      /^rate_limited: Too many wrong codes/,
    );
  });

  it("is only asked for after the password, and in the same browser", async () => {
    expect(await verdict(withCode(new Headers(), codeNow()))).toBe(tooLong);
    await fixture.addUser("bob");
    const bob = sessionOf(await fixture.signIn("bob"));
    expect(await verdict(withCode(bob.cookies, codeNow()))).toBe(tooLong);
  });

  it("isn't replaced by another user's session in the same browser", async () => {
    await fixture.addUser("bob");
    const bob = sessionOf(await fixture.signIn("bob"));
    const pending = await firstStep();
    const both = new Headers({ cookie: `${bob.cookies.get("cookie")}; ${pending.get("cookie")}` });
    const { caller } = sessionOf(await withCode(both, codeNow()));
    expect(caller.name).toBe("ada");
  });

  it("leaves neither its secret nor a recovery code readable in the database", async () => {
    const row = await fixture.db.prisma.twoFactor.findFirst();
    const stored = JSON.stringify(row);
    expect(stored).not.toContain(app.secret.base32);
    for (const code of recoveryCodes) expect(stored).not.toContain(code);
  });
});

describe("a recovery code", () => {
  it("comes with nine others, and each works once, however it is typed", async () => {
    expect(new Set(recoveryCodes).size).toBe(10);
    const [first = "", second = ""] = recoveryCodes;
    const typed = ` ${first.toUpperCase().replace("-", " ")} `;
    expect(sessionOf(await withRecovery(await firstStep(), typed)).caller.name).toBe("ada");
    expect(await verdict(withRecovery(await firstStep(), first))).toBe(wrongRecovery);
    expect(await fixture.access.own.secondFactor.countRecoveryCodes(userId)).toBe(9);
    expect((await withRecovery(await firstStep(), second)).next).toBe("done");
  });

  it("admits only one of two simultaneous sign-ins", async () => {
    const browsers = [await firstStep(), await firstStep()];
    const [code = ""] = recoveryCodes;
    const answers = await Promise.allSettled(browsers.map((browser) => withRecovery(browser, code)));
    expect(answers.filter((one) => one.status === "fulfilled")).toHaveLength(1);
    expect(await fixture.db.prisma.session.count()).toBe(1);
  });

  it("is invalid after new codes were created", async () => {
    const { secondFactor } = fixture.access.own;
    const fresh = await fixture.db.transaction((tx) => secondFactor.renewRecoveryCodes(userId, tx));
    expect(await verdict(withRecovery(await firstStep(), recoveryCodes[0] ?? ""))).toBe(wrongRecovery);
    expect((await withRecovery(await firstStep(), fresh[0] ?? "")).next).toBe("done");
  });
});

describe("a one-time password", () => {
  const own = "my own pass phrase";
  const signIn = (given: string, newPassword?: string): Promise<SignInAnswer> =>
    fixture.access.signIn({ username: "bob", password: given, newPassword }, new Headers(), address);
  let given: string;
  beforeEach(async () => {
    given = await fixture.addNewcomer("bob");
  });

  it("starts no session before a new password is chosen, and never works again", async () => {
    expect(await signIn(given)).toEqual({ next: "password", caller: null, setCookies: [] });
    expect(await fixture.db.prisma.session.count()).toBe(0);
    expect(await verdict(signIn(given, given))).toMatch(/^invalid_input: This is your current password/);
    expect(await fixture.db.prisma.session.count()).toBe(0);
    expect(sessionOf(await signIn(given, own)).caller.name).toBe("bob");
    expect(await verdict(signIn(given))).toMatch(/^unauthenticated/);
    expect((await signIn(own)).next).toBe("done");
  });

  it("admits only one of two sign-ins that choose a new password with it at the same moment", async () => {
    const all = await Promise.allSettled([signIn(given, own), signIn(given, `${own} too`), signIn(given)]);
    const sessions = all.filter((one) => one.status === "fulfilled" && one.value.next === "done");
    expect(sessions).toHaveLength(1);
    expect(await fixture.db.prisma.session.count()).toBe(1);
  });

  it("is valid for seven days", async () => {
    fixture.pass(7 * 24 * 3_600_000);
    expect(await verdict(signIn(given, own))).toBe(
      "forbidden: This one-time password has expired. It was valid for 7 days. Ask an administrator for a new one.",
    );
    expect(await fixture.db.prisma.session.count()).toBe(0);
  });

  it("can only be changed with the code of the authenticator app, too", async () => {
    const again = await fixture.resetPassword("ada");
    const step = (newPassword?: string) =>
      fixture.access.signIn({ username: "ada", password: again, newPassword }, new Headers(), address);
    expect((await step()).next).toBe("password");
    const answer = await step(own);
    expect(answer.next).toBe("code");
    expect(await verdict(fixture.signIn("ada", own))).toMatch(/^unauthenticated/);
    const browser = browserAfter(answer);
    const input = { code: codeNow(), newPassword: own };
    expect((await fixture.access.secondFactor(input, browser, address)).next).toBe("done");
    expect((await fixture.signIn("ada", own)).next).toBe("code");
    expect(password).not.toBe(own);
  });
});
