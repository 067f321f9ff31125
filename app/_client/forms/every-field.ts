/**
 * An input that names each of its optional fields, if only as `undefined`. A save resets a missing field to its default,
 * so a form must not compile if it forgets one.
 */
export type EveryField<Input> = Input & Record<keyof Input, unknown>;
