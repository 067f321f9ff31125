/** Encodes the parameters that have a value. */
export function toQuery(params: object): URLSearchParams {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if (value !== undefined && value !== null && value !== "") query.set(name, String(value));
  }
  return query;
}

/** Adds the parameters that have a value. */
export function withQuery(path: string, params: object): string {
  const text = toQuery(params).toString();
  return text === "" ? path : `${path}?${text}`;
}
