package io.nextval.server.query.value;

import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.sql.error.SqlState;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.rel.type.RelDataTypeSystemImpl;
import org.apache.calcite.rel.type.StructKind;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Maps between PostgreSQL's short type names, which the engine uses, and Calcite's types. */
public final class Types {
    /** Precision of a numeric without a given one: every digit is kept. */
    static final int UNCONSTRAINED = 1_000;

    static final RelDataTypeSystem SYSTEM = new TypeSystem();

    /**
     * An oid that is shown as a name, whatever kind of object has it. Calcite's unsigned bigint
     * stands for it, which nothing else needs.
     */
    public static final String REGCLASS = "regclass";

    public static final String DATE = TypeNames.DATE;
    public static final String TIMESTAMP = TypeNames.TIMESTAMP;
    public static final String TIMESTAMPTZ = TypeNames.TIMESTAMPTZ;

    /**
     * Calcite's TIME stands for it, which queries cannot use otherwise. Calcite's own intervals
     * have either months or days, and are rescaled by its casts.
     */
    public static final String INTERVAL = TypeNames.INTERVAL;

    private Types() {}

    /**
     * A factory for one plan; factories keep what they made, so they are not shared.
     *
     * @param deadline checked whenever a type is requested, which every step of planning does
     */
    public static RelDataTypeFactory newFactory(PlanDeadline deadline) {
        return new TypeFactory(deadline);
    }

    /** Returns our short name of a type. */
    public static String nameOf(RelDataType type) {
        return switch (type.getSqlTypeName()) {
            case TINYINT, SMALLINT -> "int2";
            case INTEGER -> "int4";
            case BIGINT -> "int8";
            case UBIGINT -> REGCLASS;
            case DECIMAL -> "numeric";
            case FLOAT, REAL, DOUBLE -> "float8";
            case BOOLEAN -> "bool";
            case DATE -> DATE;
            case TIME -> INTERVAL;
            case TIMESTAMP -> TIMESTAMP;
            case TIMESTAMP_TZ, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> TIMESTAMPTZ;
            default -> "text";
        };
    }

    /** Returns the name of a type in messages, as PostgreSQL writes it. */
    public static String displayName(RelDataType type) {
        return type.getSqlTypeName() == SqlTypeName.NULL
                ? "unknown"
                : TypeNames.displayName(nameOf(type));
    }

    /** Returns Calcite's type of one of our names, or null for an unknown name. */
    public static @Nullable RelDataType ofName(RelDataTypeFactory factory, String name) {
        SqlTypeName type =
                switch (name) {
                    case "int2" -> SqlTypeName.SMALLINT;
                    case "int4" -> SqlTypeName.INTEGER;
                    case "int8", "oid" -> SqlTypeName.BIGINT;
                    case REGCLASS -> SqlTypeName.UBIGINT;
                    case "numeric" -> SqlTypeName.DECIMAL;
                    case "float4", "float8" -> SqlTypeName.DOUBLE;
                    case "bool" -> SqlTypeName.BOOLEAN;
                    case DATE -> SqlTypeName.DATE;
                    case INTERVAL -> SqlTypeName.TIME;
                    case TIMESTAMP -> SqlTypeName.TIMESTAMP;
                    case TIMESTAMPTZ -> SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE;
                    case "text", "name", "char", "bpchar" -> SqlTypeName.VARCHAR;
                    default -> null;
                };
        return type == null ? null : factory.createSqlType(type);
    }

    /** Returns the nullable type with this short name. */
    public static RelDataType nullable(RelDataTypeFactory factory, String name) {
        RelDataType type = ofName(factory, name);
        if (type == null) {
            throw new IllegalArgumentException(name);
        }
        return factory.createTypeWithNullability(type, true);
    }

    /** Returns the name by which a client knows the type of what it gets. */
    public static String sentNameOf(RelDataType type) {
        String name = nameOf(type);
        return name.equals(REGCLASS) ? "text" : name;
    }

    public static boolean isOid(RelDataType type) {
        return nameOf(type).equals(REGCLASS);
    }

    public static boolean isInteger(RelDataType type) {
        String name = nameOf(type);
        return name.startsWith("int") && !name.equals(INTERVAL);
    }

    public static boolean isNumber(RelDataType type) {
        return TypeNames.NUMBERS.contains(nameOf(type));
    }

    /** True if this is a numeric with an explicit precision. */
    static boolean isConstrained(RelDataType type) {
        return type.getSqlTypeName() == SqlTypeName.DECIMAL && type.getPrecision() < UNCONSTRAINED;
    }

    /** PostgreSQL's rules: numeric has any number of digits, sums and averages grow. */
    private static final class TypeSystem extends RelDataTypeSystemImpl {

        @Override
        public int getMaxPrecision(SqlTypeName typeName) {
            return switch (typeName) {
                case DECIMAL -> UNCONSTRAINED;
                case TIMESTAMP, TIMESTAMP_TZ, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> 6;
                default -> super.getMaxPrecision(typeName);
            };
        }

        @Override
        public int getMaxScale(SqlTypeName typeName) {
            return typeName == SqlTypeName.DECIMAL ? UNCONSTRAINED : super.getMaxScale(typeName);
        }

        @Override
        public int getDefaultPrecision(SqlTypeName typeName) {
            return switch (typeName) {
                case DECIMAL -> UNCONSTRAINED;
                case TIMESTAMP, TIMESTAMP_TZ, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> 6;
                default -> super.getDefaultPrecision(typeName);
            };
        }

        @Override
        public boolean shouldConvertRaggedUnionTypesToVarying() {
            return true;
        }

        @Override
        public RelDataType deriveSumType(RelDataTypeFactory factory, RelDataType argument) {
            return like(
                    factory,
                    argument,
                    switch (nameOf(argument)) {
                        case "int2", "int4" -> SqlTypeName.BIGINT;
                        case INTERVAL -> SqlTypeName.TIME;
                        case "float8" -> SqlTypeName.DOUBLE;
                        default -> SqlTypeName.DECIMAL;
                    });
        }

        @Override
        public RelDataType deriveAvgAggType(RelDataTypeFactory factory, RelDataType argument) {
            return like(
                    factory,
                    argument,
                    switch (nameOf(argument)) {
                        case "float8" -> SqlTypeName.DOUBLE;
                        case INTERVAL -> SqlTypeName.TIME;
                        default -> SqlTypeName.DECIMAL;
                    });
        }

        @Override
        public @Nullable RelDataType deriveDecimalPlusType(
                RelDataTypeFactory factory, RelDataType left, RelDataType right) {
            return decimal(factory, left, right);
        }

        @Override
        public @Nullable RelDataType deriveDecimalMultiplyType(
                RelDataTypeFactory factory, RelDataType left, RelDataType right) {
            return decimal(factory, left, right);
        }

        @Override
        public @Nullable RelDataType deriveDecimalDivideType(
                RelDataTypeFactory factory, RelDataType left, RelDataType right) {
            return decimal(factory, left, right);
        }

        @Override
        public @Nullable RelDataType deriveDecimalModType(
                RelDataTypeFactory factory, RelDataType left, RelDataType right) {
            return decimal(factory, left, right);
        }

        private static @Nullable RelDataType decimal(
                RelDataTypeFactory factory, RelDataType left, RelDataType right) {
            boolean decimals =
                    left.getSqlTypeName() == SqlTypeName.DECIMAL
                            || right.getSqlTypeName() == SqlTypeName.DECIMAL;
            boolean exact = !nameOf(left).equals("float8") && !nameOf(right).equals("float8");
            return decimals && exact && isNumber(left) && isNumber(right)
                    ? factory.createSqlType(SqlTypeName.DECIMAL)
                    : null;
        }

        private static RelDataType like(
                RelDataTypeFactory factory, RelDataType argument, SqlTypeName name) {
            return factory.createTypeWithNullability(
                    factory.createSqlType(name), argument.isNullable());
        }
    }

    /** Where several numerics meet, the digits of all are kept; dates take the widest type. */
    private static final class TypeFactory extends SqlTypeFactoryImpl {
        private final PlanDeadline deadline;

        TypeFactory(PlanDeadline deadline) {
            super(SYSTEM);
            this.deadline = deadline;
        }

        @Override
        public RelDataType createSqlType(SqlTypeName typeName) {
            deadline.check();
            return super.createSqlType(typeName);
        }

        @Override
        public RelDataType createTypeWithNullability(RelDataType type, boolean nullable) {
            deadline.check();
            return super.createTypeWithNullability(type, nullable);
        }

        @Override
        public RelDataType createStructType(
                StructKind kind, List<RelDataType> types, List<String> names) {
            deadline.check();
            if (types.size() > QueryLimits.JOINED_COLUMNS_MAX) {
                throw new QueryException(
                        SqlState.TOO_COMPLEX,
                        "a join has more than " + QueryLimits.JOINED_COLUMNS_MAX + " columns",
                        "join fewer tables, or select fewer columns of them");
            }
            return super.createStructType(kind, types, names);
        }

        @Override
        public Charset getDefaultCharset() {
            return StandardCharsets.UTF_8;
        }

        @Override
        public @Nullable RelDataType leastRestrictive(List<RelDataType> types) {
            deadline.check();
            if (types.stream().anyMatch(type -> TypeNames.isTime(nameOf(type)))) {
                return widestTime(types);
            }
            RelDataType common = super.leastRestrictive(types);
            return common != null && common.getSqlTypeName() == SqlTypeName.DECIMAL
                    ? createTypeWithNullability(
                            createSqlType(SqlTypeName.DECIMAL), common.isNullable())
                    : common;
        }

        /** Returns null if the types, of which one is of time, have no common one. */
        private @Nullable RelDataType widestTime(List<RelDataType> types) {
            String widest = null;
            for (RelDataType type : types) {
                if (type.getSqlTypeName() != SqlTypeName.NULL) {
                    String name = nameOf(type);
                    widest = widest == null ? name : TypeNames.wider(widest, name);
                    if (widest == null) {
                        return null;
                    }
                }
            }
            return widest == null
                    ? null
                    : createTypeWithNullability(
                            nullable(this, widest),
                            types.stream().anyMatch(RelDataType::isNullable));
        }
    }
}
