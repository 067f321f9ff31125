import { z } from "zod";

/** What a user has to do after a restore or a partial restore, because Consul doesn't. */
export const explainedStep = z.object({
  title: z.string(),
  text: z.string(),
  command: z.string().nullable(),
  /** The path of its section in the manual that Snapkeep serves. */
  manual: z.string(),
});
export type ExplainedStep = z.infer<typeof explainedStep>;
