import { DataSource } from "typeorm"
import { Invoice } from "./invoice"

export default new DataSource({
    type: "postgres",
    database: "shop",
    entities: [Invoice],
    migrations: ["migration.js"],
})
