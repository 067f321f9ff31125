const proxyVariable = /^(?:https?|all|no)_proxy$/i;

/** On `globalThis`, because a process can load several bundles with this file. */
const savedVariablesKey = Symbol.for("snapkeep.proxyVariables");

/**
 * Takes the proxy variables out of the process environment, so that only `proxies.ts` decides about proxies. Libraries
 * would read them by rules of their own: Azure's ignores SNAPKEEP_USE_PROXY, and fails on an address without a scheme.
 * @returns the environment as it was with them.
 */
export function readEnvAndHideProxyVariables(): Record<string, string | undefined> {
  const variables = { ...Reflect.get(globalThis, savedVariablesKey), ...process.env };
  const proxyEntries = Object.entries(variables).filter(([name]) => proxyVariable.test(name));
  Reflect.set(globalThis, savedVariablesKey, Object.fromEntries(proxyEntries));
  for (const [name] of proxyEntries) delete process.env[name];
  return variables;
}
