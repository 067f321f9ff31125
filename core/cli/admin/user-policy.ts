import { policyMinutesMax, policyMinutesMin, twoFactorScopes } from "#core/platform/access/names.ts";
import {
  parseArguments,
  parseChoiceFlag,
  parseFormatFlag,
  parseWholeNumberFlag,
  requirePositionals,
} from "../arguments.ts";
import { user } from "../commands/records.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { withRecords } from "./with-records.ts";

/** snapkeep user policy: shows the sign-in policy, after changing the parts that are given. */
export function runPolicy(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals } = parseArguments(args, user.actions.policy.flags);
  requirePositionals(positionals, 0, 0, "only flags");
  const format = parseFormatFlag(values, user.actions.policy.flags);
  return withRecords(async (local) => {
    const before = await local.execute("people.signInPolicy", {});
    const providerEnforces = values["provider-enforces"];
    const policy = {
      twoFactor: parseChoiceFlag("two-factor", values["two-factor"], twoFactorScopes, before.twoFactor),
      providerEnforcesTwoFactor:
        parseChoiceFlag(
          "provider-enforces",
          providerEnforces,
          ["yes", "no"],
          before.providerEnforcesTwoFactor ? "yes" : "no",
        ) === "yes",
      recentMinutes: parseMinutes("recent", values.recent, before.recentMinutes),
      idleMinutes: parseMinutes("idle", values.idle, before.idleMinutes),
    };
    if ((values["two-factor"] ?? providerEnforces ?? values.recent ?? values.idle) !== undefined) {
      const { warning } = await local.execute("people.setSignInPolicy", policy);
      if (warning !== null) await io.errors.write(`Warning: ${warning} Use --provider-enforces yes.\n`);
    }
    const statement = policy.providerEnforcesTwoFactor
      ? "\nThe identity provider enforces two-factor authentication."
      : "";
    const text = `Two-factor authentication: ${policy.twoFactor}\nRecent sign-in: ${formatMinutesOrOff(policy.recentMinutes)}\nIdle timeout: ${formatMinutesOrOff(policy.idleMinutes)}${statement}`;
    await io.out.write(`${format === "json" ? JSON.stringify(policy) : text}\n`);
    return exitCodes.fine;
  });
}

function parseMinutes(flag: string, value: string | undefined, fallback: number | null): number | null {
  if (value === "off") return null;
  return parseWholeNumberFlag(flag, value, [policyMinutesMin, policyMinutesMax]) ?? fallback;
}

const formatMinutesOrOff = (minutes: number | null): string => (minutes === null ? "off" : `${minutes} min`);
