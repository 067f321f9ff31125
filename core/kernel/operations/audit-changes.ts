/** The audited fields of a row before and after a change. null if the row didn't exist before or was deleted. */
export type AuditChanges = { before: Record<string, unknown> | null; after: Record<string, unknown> | null };

/** The audit log records this text instead of a secret's value. */
export const changedSecretText = "changed";

const extractSecrets = (setting: object): Map<string, unknown> =>
  new Map(Object.entries(("secrets" in setting && setting.secrets) || {}));

/** Picks the named fields. Of the field `secrets`, it only marks those that an edit has set, replaced or removed. */
export function toAuditChanges(
  fields: readonly string[],
  before: object | null,
  after: object | null,
): AuditChanges {
  const pickAuditedFields = (from: object | null) =>
    from === null
      ? null
      : Object.fromEntries(
          fields.filter((field) => field in from).map((field) => [field, from[field as never]]),
        );
  if (before === null || after === null)
    return { before: pickAuditedFields(before), after: pickAuditedFields(after) };
  const oldSecrets = extractSecrets(before);
  const newSecrets = extractSecrets(after);
  const changedEntries = [...oldSecrets.keys(), ...newSecrets.keys()]
    .filter((name) => (oldSecrets.get(name) || "") !== (newSecrets.get(name) || ""))
    .map((name) => [name, changedSecretText]);
  return {
    before: pickAuditedFields(before),
    after: { ...pickAuditedFields(after), ...Object.fromEntries(changedEntries) },
  };
}
