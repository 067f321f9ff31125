import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { grantSchema, newTokenGrantsSchema } from "#core/platform/access/contract.ts";
import { lifeDaysDefault, lifeDaysMax, tokenPrefix } from "./names.ts";

export * from "./names.ts";

export const tokenName = z
  .string()
  .trim()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,59}$/, "Use 1 to 60 letters, digits, dots, dashes or underscores");

export const createTokenInput = z.object({
  name: tokenName,
  grants: newTokenGrantsSchema.min(1, "Select a role"),
  /** The days until it expires. null: never. */
  lifeDays: z.coerce.number().int().min(1).max(lifeDaysMax).nullable().default(lifeDaysDefault),
});

/** `sha256:9f86… expires 2027-04-09`. It expires when that day begins in UTC, and without a date never. */
export const tokenLine = z
  .string()
  .max(200)
  .transform((text, context) => {
    const [, hash, day] = /^sha256:\s*([0-9a-f]{64})(?:\s+expires\s+(\S+))?$/i.exec(text.trim()) ?? [];
    if (hash !== undefined && z.iso.date().optional().safeParse(day).success)
      return { hash: hash.toLowerCase(), expiresAt: day === undefined ? null : new Date(day) };
    const message = text.includes(tokenPrefix)
      ? "This is a secret, which must not be in the file. Use a new line from snapkeep token generate"
      : "Use the line that snapkeep token generate prints, such as sha256:9f86… expires 2027-04-09";
    context.addIssue({ code: "custom", message });
    return z.NEVER;
  });

export const tokenView = z.object({
  id: z.string(),
  name: z.string(),
  /** `skt_Ab3dE6`: the beginning of the text. For a team's token, that of its line in the settings file. */
  prefix: z.string(),
  grants: z.array(grantSchema.extend({ role: z.string() })),
  makerId: z.string().nullable(),
  makerName: z.string(),
  createdAt: z.string(),
  expiresAt: z.string().nullable(),
  lastUsedAt: z.string().nullable(),
  /** The client's address at the last use. */
  lastUsedBy: z.string().nullable(),
  revokedAt: z.string().nullable(),
  canReturn: z
    .boolean()
    .optional()
    .describe("It has left the settings file, and returns with its line until it is revoked."),
  /** The last request for Consul's API that Snapkeep doesn't serve, if there was one in the last 14 days. */
  unserved: z.object({ at: z.string(), request: z.string() }).nullable(),
  state: z.enum(["active", "expired", "revoked", "maker gone"]),
});
export type TokenView = z.infer<typeof tokenView>;

export const tokenList = z.object({ tokens: z.array(tokenView) });
/** `text` is only in this response, because Snapkeep doesn't store it. */
export const createdToken = z.object({ token: tokenView, text: z.string() });
export const tokenRef = z.object({ id: idInput });
