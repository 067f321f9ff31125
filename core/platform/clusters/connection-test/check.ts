import type { ConnectionCheck } from "../contract.ts";

export const createConnectionPass = (
  name: ConnectionCheck["name"],
  title: string,
  detail: string,
): ConnectionCheck => ({
  name,
  result: "pass",
  title,
  detail,
});
export const createConnectionWarning = (
  name: ConnectionCheck["name"],
  title: string,
  detail: string,
): ConnectionCheck => ({
  name,
  result: "warning",
  title,
  detail,
});
export const createConnectionBlocker = (
  name: ConnectionCheck["name"],
  title: string,
  detail: string,
): ConnectionCheck => ({
  name,
  result: "block",
  title,
  detail,
});
