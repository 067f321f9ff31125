import type { DecodedFieldValue } from "./visitor.ts";

type MutableFields = { [name: string]: DecodedFieldValue };

/** An object with an empty prototype. Such objects are filled faster than those of `Object.create(null)`. */
class Fields {
  [name: string]: DecodedFieldValue;
}
Object.setPrototypeOf(Fields.prototype, null);
Reflect.deleteProperty(Fields.prototype, "constructor");

/** An object without inherited names, so that `__proto__` is a normal field. */
export function newFields(values?: MutableFields): MutableFields {
  return values === undefined ? new Fields() : Object.assign(new Fields(), values);
}
