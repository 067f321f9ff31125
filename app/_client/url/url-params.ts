/** Converts a value from and to the query string. Invalid text is ignored. */
export type UrlParam<Value> = {
  read: (text: string) => Value | null;
  write: (value: NonNullable<Value>) => string;
  /** The default, which isn't written to the address. */
  otherwise: Value;
};

export type UrlParams<State> = { [Name in keyof State]: UrlParam<State[Name]> };

export function readParams<State extends object>(params: UrlParams<State>, query: URLSearchParams): State {
  const entries = Object.entries(params).map(([name, param]) => {
    const { read, otherwise } = param as UrlParam<unknown>;
    const text = query.get(name);
    return [name, (text === null ? null : read(text)) ?? otherwise];
  });
  return Object.fromEntries(entries) as State;
}

const keepText = (text: string): string => text;

export const textParam: UrlParam<string | null> = { read: keepText, write: keepText, otherwise: null };
/** For text fields, which are never null. */
export const fieldParam: UrlParam<string> = { read: keepText, write: keepText, otherwise: "" };

export const numberParam: UrlParam<number | null> = {
  read: (text) => (/^\d{1,15}$/.test(text) ? Number(text) : null),
  write: String,
  otherwise: null,
};

const readFlag = (text: string): boolean | null => (text === "true" ? true : text === "false" ? false : null);
export const flagParam: UrlParam<boolean | null> = { read: readFlag, write: String, otherwise: null };
export const offParam: UrlParam<boolean> = { read: readFlag, write: String, otherwise: false };

export function createEnumParam<const Word extends string>(words: readonly Word[]): UrlParam<Word | null> {
  return { read: (text) => words.find((word) => word === text) ?? null, write: keepText, otherwise: null };
}

export function createEnumListParam<const Word extends string>(
  words: readonly Word[],
): UrlParam<Word[] | null> {
  const parseEnumList = (text: string) => {
    const validValues = text
      .split(",")
      .map((part) => words.find((word) => word === part))
      .filter((word) => word !== undefined);
    return validValues.length === 0 && text !== "" ? null : validValues;
  };
  return { read: parseEnumList, write: (chosen) => chosen.join(","), otherwise: null };
}
