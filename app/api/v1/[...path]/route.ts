import { serveEndpoint } from "#app/_server/endpoint.ts";

// The JSON API. Each operation declares its path as `api`.
export const GET = serveEndpoint;
export const HEAD = serveEndpoint;
export const POST = serveEndpoint;
export const PUT = serveEndpoint;
export const PATCH = serveEndpoint;
export const DELETE = serveEndpoint;
