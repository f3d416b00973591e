import { Column, Entity, Index, PrimaryGeneratedColumn, UpdateDateColumn } from "typeorm"

@Entity()
export class Invoice {
    @PrimaryGeneratedColumn() id?: number
    @Column("text") tenant!: string
    @Column("timestamptz", { nullable: true }) finalized_at!: Date | null
    @Column("text", { default: "" }) code!: string
    @UpdateDateColumn({ type: "timestamptz" }) updated_at!: Date
}
