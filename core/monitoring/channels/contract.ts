import { z } from "zod";
import { caFileSetting } from "#core/kernel/network/ca-file.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { pagerdutyUrl } from "./names.ts";

export * from "./names.ts";

const url = z
  .string()
  .trim()
  .max(2_000)
  .refine(
    (text) => URL.canParse(text) || !/^https?:\/\/.*@/i.test(text),
    "Invalid URL. In a password, write / as %2F, ? as %3F and # as %23",
  )
  .refine(
    (text) => URL.canParse(text) && /^https?:$/.test(new URL(text).protocol),
    "Enter a URL that starts with https://",
  );
const caFile = caFileSetting.optional();
const createRequiredTextSchema = (name: string) => z.string().trim().min(1, `${name} is required`).max(500);
/** A single line, because a line break would start another header. */
const addresses = createRequiredTextSchema("An address").regex(
  /^[^\r\n]*@[^\r\n]*$/,
  "Enter an email address, e.g. ops@example.com",
);

/** The destination of messages, with the settings of its kind. */
export const channelConfig = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("email"),
    host: createRequiredTextSchema("A server"),
    port: z.coerce.number().int().min(1).max(65_535).default(587),
    /** tls: from the first byte; starttls: required; none: no encryption, for a relay on the Snapkeep host. */
    encryption: z.enum(["tls", "starttls", "none"]).default("starttls"),
    username: z.string().trim().max(500).optional(),
    password: z.string().max(500).optional(),
    from: addresses,
    to: addresses,
    caFile,
  }),
  z.object({ kind: z.literal("slack"), url, caFile }),
  z.object({ kind: z.literal("teams"), url, caFile }),
  z.object({
    kind: z.literal("pagerduty"),
    url: url.default(pagerdutyUrl),
    routingKey: createRequiredTextSchema("A routing key"),
    caFile,
  }),
  z.object({ kind: z.literal("ntfy"), url, token: z.string().trim().max(500).optional(), caFile }),
  z.object({
    kind: z.literal("webhook"),
    url,
    secret: z
      .string()
      .trim()
      .max(10_000)
      .regex(/^whsec_[A-Za-z0-9+/=]{32,}$/, "Must be whsec_ followed by at least 24 base64-encoded bytes"),
    /** `on`: the channel also gets the changes in each new snapshot, as numbers. */
    summaries: z.enum(["off", "on"]).optional(),
    caFile,
  }),
  z.object({ kind: z.literal("heartbeat"), url, caFile }),
  /** A service in Consul itself, named like that of the Enterprise agent. */
  z.object({
    kind: z.literal("consul"),
    service: z
      .string()
      .trim()
      .regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/, "Use letters, digits and dashes")
      .default("consul-snapshot"),
    /**
     * The agent that registers the service. If unset, the cluster's addresses are used. Required behind a load
     * balancer.
     */
    address: createRequiredTextSchema("An address").optional(),
    /** For that agent. The cluster's own token is only sent to the cluster's addresses. */
    token: z.string().trim().max(500).optional(),
    caFile,
  }),
]);
export type ChannelConfig = z.output<typeof channelConfig>;

/** The settings of an edit, of which each can be omitted, or null to remove it. */
export const channelConfigEdit = z.discriminatedUnion(
  "kind",
  channelConfig.options.map(({ shape: { kind, ...fields } }) => {
    const editFields = Object.entries(toEditShape(fields)).map(([name, field]) => [name, field.nullable()]);
    return z.object({ kind, ...Object.fromEntries(editFields) });
  }) as [z.ZodObject],
) as z.ZodType as z.ZodType<ChannelConfigEdit, ChannelConfigEdit>;
type ChannelConfigEdit = { kind: ChannelConfig["kind"] } & Record<string, unknown>;
