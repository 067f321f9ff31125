import { ApiError } from "../requests/api.ts";

/** `grants.0.role` is about the field `grants`. */
export function getErrorField(error: unknown): string | null {
  return error instanceof ApiError && error.field !== undefined ? (error.field.split(".")[0] ?? null) : null;
}

/** Returns the error message for the field it belongs to. @param fields the fields in the form */
export function pickFieldErrors<Field extends string>(
  error: unknown,
  fields: readonly Field[],
): Partial<Record<Field, string>> {
  const field = fields.find((name) => name === getErrorField(error));
  return field === undefined || !(error instanceof Error)
    ? {}
    : ({ [field]: error.message } as Partial<Record<Field, string>>);
}

/** The error if it belongs to none of the fields, for the end of the form. */
export function pickFormError(error: unknown, fields: readonly string[]): unknown {
  const field = getErrorField(error);
  return field !== null && fields.includes(field) ? null : error;
}
