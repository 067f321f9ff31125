import { closest, distance } from "fastest-levenshtein";

/** Parameters of the URL that the driver knows under the same name. */
export const driverParameters = [
  "application_name",
  "fallback_application_name",
  "options",
  "sslnegotiation",
  "lock_timeout",
  "idle_in_transaction_session_timeout",
];
const usedParameters = [
  ...driverParameters,
  "channel_binding",
  "connect_timeout",
  "dbname",
  "host",
  "hostaddr",
  "password",
  "port",
  "schema",
  "ssl",
  "sslcert",
  "sslkey",
  "sslmode",
  "sslpassword",
  "sslrootcert",
  "target_session_attrs",
  "uselibpqcompat",
  "user",
];

/** libpq has this one, so it is no misspelling of `sslcert`. */
const libpqParameter = "sslcrl";

export const listIgnoredParameters = (parameters: object): string[] =>
  Object.keys(parameters).filter((name) => !usedParameters.includes(name));

/** A misspelt parameter was often meant to protect the connection. @returns the known parameter that a name resembles */
export function findSimilarParameter(name: string): string | null {
  const similar = closest(name.toLowerCase(), usedParameters);
  return name !== libpqParameter && distance(name.toLowerCase(), similar) <= 2 ? similar : null;
}
