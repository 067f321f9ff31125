import type { z } from "zod";
import { createFieldError } from "#core/kernel/errors.ts";
import { omitUndefined } from "#core/kernel/operations/edit-input.ts";
import { type ChannelConfig, type channelConfigEdit, channelSecretFields } from "./contract.ts";

/** The settings that say who gets a channel's secrets. */
const addressFields = ["host", "port", "encryption", "url", "address"];

/**
 * Applies an edit to the settings of a channel of the same kind. null removes a setting. A secret is only kept for the
 * same address, or a user who can edit the channel could send it to an address of their own.
 * @returns the settings, which still have to be parsed.
 * @throws AppError `invalid_input` with the secret's field.
 */
export function applyChannelConfigEdit(
  saved: ChannelConfig | null,
  edit: z.output<typeof channelConfigEdit>,
): object {
  const savedFields: Record<string, unknown> = saved?.kind === edit.kind ? saved : {};
  const editedFields = omitUndefined(edit);
  const fields = Object.fromEntries(
    Object.entries({ ...savedFields, ...editedFields }).filter(([, value]) => value !== null),
  );
  const isMoved = addressFields.some((name) => fields[name] !== savedFields[name]);
  const keptSecret = channelSecretFields[edit.kind].find(
    (name) => savedFields[name] && !(name in editedFields),
  );
  if (!isMoved || keptSecret === undefined) return fields;
  throw createFieldError(
    `config.${keptSecret}`,
    `You changed the address, so send "${keptSecret}" again. A saved secret is only used for its previous address.`,
  );
}
