// Code only for PostgreSQL. Builds put it into a separate file, so that a server with SQLite doesn't load it.
export { PrismaPg } from "@prisma/adapter-pg";
export { Client, Pool } from "pg";
export { getPrismaClientClass } from "../generated/internal/postgresql-class.ts";
