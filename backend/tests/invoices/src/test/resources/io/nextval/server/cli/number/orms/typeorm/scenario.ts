// Creates an invoice, lets the test number it, and prints what the application then sees.
import { once } from "node:events"
import { Invoice } from "./invoice"
import source from "./source"

const MARCH = new Date("2026-03-01T00:00Z")

async function main() {
    const invoices = (await source.initialize()).getRepository(Invoice)
    const stale = await invoices.save(invoices.create({ tenant: "acme", finalized_at: MARCH }))
    console.log("waiting for the number")
    await once(process.stdin.resume(), "end")
    const numbered = await invoices.findOneByOrFail({ id: stale.id })
    console.log("updated_at:", numbered.updated_at > stale.updated_at ? "later" : "same")
    await invoices.save(stale)
    // The object has the key, because the INSERT has returned it.
    const invoice = { ...stale, ...(await invoices.findOneByOrFail({ id: stale.id })) }
    console.log("found after a stale save:", invoice.code)
    try {
        const copy = await invoices.save({ ...invoice, id: undefined })
        console.log("copy:", copy.finalized_at ? "final" : "draft")
        await invoices.update({ id: copy.id }, { finalized_at: MARCH })
    } catch (e) {
        if (!/^23/.test(e.code)) throw e
        console.log("copy: refused")
    }
    await source.destroy()
}

main()
