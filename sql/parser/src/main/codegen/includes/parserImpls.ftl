<#--
  What Nextval adds to the expressions of Calcite's grammar. NEXT VALUE FOR and CURRENT VALUE FOR
  are Calcite's own. A call of ours is a SqlBasicCall, so that this module has no classes by hand.

    NEXTVAL FOR s                         as NEXT VALUE FOR s
    PREVIOUS VALUE FOR s, PREVVAL FOR s   as CURRENT VALUE FOR s
    operand::type                         Calcite's infix cast
    date 'x', interval 'x' hour, ...      as CAST('x' AS type)
    interval, interval day to second      a type named "interval" or "interval day_to_second"
    operand AT TIME ZONE zone             a binary operator of that name
    EXTRACT('field' FROM operand)         as EXTRACT(field FROM operand)
-->

SqlNode SequenceValue() :
{
    final Span s;
    final SqlOperator f;
    final SqlNode sequence;
}
{
    (
        <NEXTVAL> { f = SqlStdOperatorTable.NEXT_VALUE; s = span(); }
    |
        <PREVVAL> { f = SqlStdOperatorTable.CURRENT_VALUE; s = span(); }
    |
        <PREVIOUS> { f = SqlStdOperatorTable.CURRENT_VALUE; s = span(); } <VALUE>
    )
    <FOR> sequence = CompoundIdentifier() { return f.createCall(s.end(sequence), sequence); }
}

void InfixCast(List<Object> list, ExprContext exprContext, Span s) :
{
    final SqlDataTypeSpec type;
}
{
    <INFIX_CAST> { checkNonQueryExpression(exprContext); s.clear().add(this); }
    type = DataType() {
        list.add(new SqlParserUtil.ToTreeListItem(SqlLibraryOperators.INFIX_CAST, s.pos()));
        list.add(type);
    }
}

SqlNode TimeLiteral() :
{
    final Span s;
    final SqlNode text;
    SqlTypeNameSpec type;
}
{
    (
        <INTERVAL> { s = span(); } text = StringLiteral() type = IntervalFields(s)
    |
        <TIMESTAMPTZ> {
            s = span();
            type = new SqlUserDefinedTypeNameSpec("timestamptz", getPos());
        }
        text = StringLiteral()
    |
        <DATE> {
            s = span();
            type = new SqlBasicTypeNameSpec(SqlTypeName.DATE, getPos());
        }
        text = StringLiteral()
    |
        { final SqlTypeName name; }
        <TIMESTAMP> { s = span(); } name = TimeZoneOpt(false) {
            type = new SqlBasicTypeNameSpec(name, s.end(this));
        }
        text = StringLiteral()
    )
    {
        return SqlStdOperatorTable.CAST.createCall(
                s.end(this), text, new SqlDataTypeSpec(type, type.getParserPos()));
    }
}

SqlTypeNameSpec IntervalTypeName() :
{
    final SqlTypeNameSpec type;
}
{
    <INTERVAL> type = IntervalFields(span()) { return type; }
}

SqlTypeNameSpec IntervalFields(Span s) :
{
    final SqlIntervalQualifier fields;
    String name = "interval";
}
{
    [
        LOOKAHEAD(1)
        fields = IntervalQualifier() {
            name += " " + fields.timeUnitRange.name().toLowerCase(Locale.ROOT);
            if (!fields.useDefaultFractionalSecondPrecision()
                    || (fields.getStartUnit() == TimeUnit.SECOND
                            && !fields.useDefaultStartPrecision())) {
                name += " with a precision";
            }
        }
    ]
    { return new SqlUserDefinedTypeNameSpec(name, s.end(this)); }
}

void AtTimeZone(List<Object> list, ExprContext exprContext, Span s) :
{
}
{
    <AT> { s.clear().add(this); } <TIME> <ZONE> {
        checkNonQueryExpression(exprContext);
        // It binds more than ^ and less than a sign, as in PostgreSQL.
        list.add(new SqlParserUtil.ToTreeListItem(
                new SqlBinaryOperator("AT TIME ZONE", SqlKind.OTHER, 76, true, null, null, null),
                s.pos()));
    }
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
}

SqlIntervalQualifier ExtractField() :
{
    final String name;
    final SqlIntervalQualifier field;
}
{
    name = SimpleStringLiteral() { return new SqlIntervalQualifier(name, getPos()); }
|
    field = TimeUnitOrName() { return field; }
}
