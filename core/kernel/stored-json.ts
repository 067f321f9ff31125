import type { z } from "zod";
import { AppError } from "./errors.ts";

/** `fault` says where the value differs from its schema. It never quotes the value, which can be a secret. */
export type UnreadableValue = { name: string; fault: string };

const listeners = new Set<(value: UnreadableValue) => void>();

/** Reports each read of an unreadable value in this process. @returns a function that ends the reports. */
export function addUnreadableJsonListener(listener: (value: UnreadableValue) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/**
 * Declares JSON that outlives the process, in the database or in a file.
 * @param name for users, as a part of a sentence: "the silences"
 * @param schema accepts all that released versions wrote
 */
export function defineStoredJson<Schema extends z.ZodType>(name: string, schema: Schema) {
  type Value = z.output<Schema>;

  function parse(text: string): { data: Value } | null {
    const result = schema.safeParse(parseIfJson(text));
    if (result.success) return result;
    const [issue] = result.error.issues;
    const fault = `${issue?.code} at /${issue?.path.join("/")}`;
    for (const listener of listeners) listener({ name, fault });
    return null;
  }

  return {
    /** For work that must not continue without the value. @throws AppError `storage_failed` */
    read(text: string): Value {
      const parsed = parse(text);
      if (parsed !== null) return parsed.data;
      throw new AppError(
        "storage_failed",
        `Snapkeep can't read ${name}. The stored value is damaged, or another version wrote it.`,
      );
    },

    /** @param fallback replaces an absent or unreadable value. It must delete nothing and grant nothing. */
    readOr<Fallback extends Value | null>(text: string | null, fallback: Fallback) {
      const parsed = text === null ? null : parse(text);
      return (parsed === null ? fallback : parsed.data) as Value | Extract<Fallback, null>;
    },
  };
}

/** @returns undefined if the text isn't JSON. */
export function parseIfJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

/**
 * Parses JSON that the running version has just built: the rows of a query, or the result of a thread. No other
 * version writes it, and a schema would cost more than the query. A stored value inside it has to stay a text.
 */
export const parseTransientJson = <Value>(text: string): Value => JSON.parse(text) as Value;
