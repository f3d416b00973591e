openapi: 3.1.0
info:
  title: Nextval
  version: "1"
  description: |
    Unique, ordered sequence numbers for clients that have no database driver.

    `{sequence}` is a name as it is written in SQL, such as `builds`, `shop.builds` or `"Builds"`,
    percent-encoded. Parameters go in the query string or in a form body, percent-encoded, as
    `curl --data-urlencode "key=$COMMIT"` sends them.
    If the client port requires a login, so does this API, with the same user name and password.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
security:
  - {}
  - password: []
  - certificate: []

paths:
  /v1/sequences/{sequence}/next:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    post:
      operationId: next
      summary: Draws the next number, or several.
      parameters:
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/series"
        - $ref: "#/components/parameters/onDate"
        - name: count
          in: query
          description: >
            How many numbers to draw, all or none. Cannot be combined with a key, a series or a date.
          schema: { type: integer, minimum: 1, maximum: 10000 }
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              description: The same parameters.
              additionalProperties: false
              properties:
                key: { type: string, minLength: 1 }
                series: { type: string, minLength: 1 }
                on_date: { type: string, format: date }
                count: { type: integer, minimum: 1, maximum: 10000 }
      responses:
        "200":
          description: One number per line, or JSON if the Accept header prefers it.
          headers: &warning
            Nextval-Warning:
              description: >
                Present if the key's number is void or belongs to another period, or if a new
                counter skipped the margin of a restore.
                A Display String (RFC 9651) with the parameter `sqlstate`.
              schema: { type: string }
          content:
            text/plain:
              schema: { type: string, pattern: "^(-?[0-9]+\n)+$" }
            application/json:
              schema:
                oneOf:
                  - type: object
                    required: [value]
                    additionalProperties: false
                    properties:
                      value: { $ref: "#/components/schemas/number" }
                      warning:
                        type: string
                        description: The text of the Nextval-Warning header.
                  - type: object
                    description: Returned if the request has a count.
                    required: [values]
                    additionalProperties: false
                    properties:
                      values:
                        type: array
                        items: { $ref: "#/components/schemas/number" }
                      warning:
                        type: string
                        description: The text of the Nextval-Warning header.
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: Too few numbers are left, or the date is closed. None was drawn.
          content: &problem
            application/problem+json:
              schema: { $ref: "#/components/schemas/problem" }
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}/nextcode:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    post:
      operationId: nextCode
      summary: Draws the next number, and returns it in the sequence's format.
      parameters:
        - $ref: "#/components/parameters/key"
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/series"
        - $ref: "#/components/parameters/onDate"
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              description: The same parameters.
              additionalProperties: false
              properties:
                key: { type: string, minLength: 1 }
                series: { type: string, minLength: 1 }
                on_date: { type: string, format: date }
      responses:
        "200":
          description: The text and a line feed, or JSON if the Accept header prefers it.
          headers: *warning
          content: &code
            text/plain:
              schema: { type: string }
            application/json:
              schema:
                type: object
                required: [code]
                additionalProperties: false
                properties:
                  code: { type: string, examples: [INV/26-27/000042] }
                  warning:
                    type: string
                    description: The text of the Nextval-Warning header.
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: No number is left, or the date is closed. None was drawn.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}/peekcode:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    get:
      operationId: peekCode
      summary: Returns the text that a draw would return now. Draws and reserves nothing.
      parameters:
        - $ref: "#/components/parameters/series"
        - $ref: "#/components/parameters/onDate"
      responses:
        "200":
          description: The text and a line feed, or JSON if the Accept header prefers it.
          content: *code
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: No number is left, or the date is closed.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}/number_of:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    get:
      operationId: numberOf
      summary: Returns the number that has a text. Requires SELECT on the sequence.
      parameters:
        - $ref: "#/components/parameters/series"
        - name: code
          in: query
          required: true
          description: The text that `nextcode` returned. The status is 404 if it has returned no such text.
          schema: { type: string, minLength: 1 }
      responses:
        "200":
          description: The number and a line feed, or JSON if the Accept header prefers it.
          content:
            text/plain:
              schema: { type: string }
            application/json:
              schema:
                type: object
                required: [number]
                properties:
                  number: { $ref: "#/components/schemas/number" }
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: The sequence has no FORMAT.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}/settle:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    post:
      operationId: settle
      summary: Records that a number is on a stored document.
      description: Pass exactly one of `key`, `code` and `number`. A retry is safe.
      parameters:
        - $ref: "#/components/parameters/documentKey"
        - $ref: "#/components/parameters/code"
        - $ref: "#/components/parameters/number"
        - $ref: "#/components/parameters/series"
        - $ref: "#/components/parameters/onDate"
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              description: The same parameters.
              additionalProperties: false
              properties:
                key: { type: string, minLength: 1 }
                code: { type: string, minLength: 1 }
                number: { $ref: "#/components/schemas/number" }
                series: { type: string, minLength: 1 }
                on_date: { type: string, format: date }
      responses:
        "200":
          description: 1 if the call changed the account, and 0 if it repeats an earlier call.
          headers: *warning
          content: &changed
            text/plain:
              schema: { type: string, pattern: "^[01]\n$" }
            application/json:
              schema:
                type: object
                required: [changed]
                additionalProperties: false
                properties:
                  changed: { $ref: "#/components/schemas/number" }
                  warning:
                    type: string
                    description: The text of the Nextval-Warning header.
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: The number is void or forgotten, or the sequence keeps no accounts.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}/void:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    post:
      operationId: void
      summary: Records that a number is not used, and why.
      description: Pass exactly one of `key`, `code` and `number`. A retry is safe.
      parameters:
        - $ref: "#/components/parameters/documentKey"
        - $ref: "#/components/parameters/code"
        - $ref: "#/components/parameters/number"
        - $ref: "#/components/parameters/series"
        - $ref: "#/components/parameters/onDate"
        - name: reason
          in: query
          description: Why the number is not used. Required, here or in the body.
          schema: { type: string, minLength: 1 }
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              description: The same parameters.
              additionalProperties: false
              properties:
                key: { type: string, minLength: 1 }
                code: { type: string, minLength: 1 }
                number: { $ref: "#/components/schemas/number" }
                series: { type: string, minLength: 1 }
                on_date: { type: string, format: date }
                reason: { type: string, minLength: 1 }
      responses:
        "200":
          description: 1 if the call changed the account, and 0 if it repeats an earlier call.
          headers: *warning
          content: *changed
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: The number is settled or forgotten, or the sequence keeps no accounts.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    get:
      operationId: look
      summary: Returns a sequence's options and last value.
      responses:
        "200":
          description: The sequence.
          content: &sequence
            application/json:
              schema: { $ref: "#/components/schemas/sequence" }
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }
    put:
      operationId: create
      summary: Creates a sequence if it does not exist.
      description: The options are those of CREATE SEQUENCE. A retry is safe.
      parameters:
        - name: type
          in: query
          schema: { type: string, enum: [smallint, integer, bigint], default: bigint }
        - name: start
          in: query
          schema: { $ref: "#/components/schemas/number" }
        - name: increment
          in: query
          schema: { $ref: "#/components/schemas/number" }
        - name: minvalue
          in: query
          schema: { $ref: "#/components/schemas/number" }
        - name: maxvalue
          in: query
          schema: { $ref: "#/components/schemas/number" }
        - name: cycle
          in: query
          schema: { type: boolean, default: false }
        - name: cache
          in: query
          schema: { type: integer, format: int64, minimum: 1, default: 1 }
        - name: order
          in: query
          description: >-
            With a `cache` above 1, whether the numbers keep the order of the calls, as with
            `CACHE n ORDER`. A failure can then leave a gap.
          schema: { type: boolean }
        - name: keep_keys
          in: query
          description: >-
            How long an idempotency key returns its number, such as `400 days`. `forever` is the
            longest period, 100 years.
          schema: { type: string, default: 30 days }
        - name: with_series
          in: query
          description: Whether each series has its own counters.
          schema: { type: boolean, default: false }
        - name: per
          in: query
          description: The period that has its own counter.
          schema: { type: string, enum: [year, month, week, day] }
        - name: starting_month
          in: query
          description: The month in which the fiscal year begins. Requires `per=year`.
          schema: { type: integer, minimum: 1, maximum: 12, default: 1 }
        - name: time_zone
          in: query
          description: The zone of today's date, such as `Europe/Berlin`.
          schema: { type: string, minLength: 1 }
        - name: format
          in: query
          description: The text of a number, such as `INV-{YYYY}-{N:6}`.
          schema: { type: string, minLength: 1 }
        - name: starting_day
          in: query
          description: The day of that month. Requires `per=year`.
          schema: { type: integer, minimum: 1, maximum: 31, default: 1 }
        - name: dates_in_order
          in: query
          description: Whether a counter refuses a date before its latest one.
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: The sequence already exists with these options.
          content: *sequence
        "201":
          description: The sequence was created.
          content: *sequence
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "405": { $ref: "#/components/responses/method" }
        "409":
          description: The sequence already exists with different options.
          content: *problem
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences:
    parameters:
      - $ref: "#/components/parameters/numbers"
    get:
      operationId: list
      summary: Lists sequences by schema and name, 1,000 at a time.
      parameters:
        - name: after
          in: query
          description: The name of a sequence; the list starts after it.
          schema: { type: string }
      responses:
        "200":
          description: The list.
          content:
            application/json:
              schema:
                type: object
                required: [sequences]
                additionalProperties: false
                properties:
                  sequences:
                    type: array
                    maxItems: 1000
                    items: { $ref: "#/components/schemas/sequence" }
                  next:
                    type: string
                    format: uri-reference
                    description: The URL of the next page; absent on the last page.
                  warning:
                    type: string
                    description: Present if the values may be stale because there is no quorum.
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "405": { $ref: "#/components/responses/method" }
        "413": { $ref: "#/components/responses/largeBody" }
        "414": { $ref: "#/components/responses/longUrl" }
        "415": { $ref: "#/components/responses/notForm" }
        "431": { $ref: "#/components/responses/largeHeaders" }
        "500": { $ref: "#/components/responses/internal" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

components:
  securitySchemes:
    password:
      type: http
      scheme: basic
    certificate:
      type: mutualTLS
  parameters:
    sequence:
      name: sequence
      in: path
      required: true
      schema: { type: string }
    numbers:
      name: numbers
      in: query
      description: >
        JavaScript rounds integers from 2^53 on, so by default a JSON response has those in quotes.
        `string` quotes all numbers, and `number` none.
      schema: { type: string, enum: [number, string] }
    key:
      name: key
      in: query
      description: >
        An idempotency key, such as a commit hash. The same key returns the same number, so a
        retry is safe. Keys expire after 30 days, unless the sequence sets KEEP KEYS.
      schema: { type: string, minLength: 1 }
    documentKey:
      name: key
      in: query
      description: The idempotency key with which the number was drawn.
      schema: { type: string, minLength: 1 }
    code:
      name: code
      in: query
      description: The formatted number.
      schema: { type: string, minLength: 1 }
    number:
      name: number
      in: query
      description: The bare number. A sequence with periods also needs `on_date`.
      schema: { $ref: "#/components/schemas/number" }
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: >
        The same as `key`, in printable ASCII: a quoted string (RFC 8941) or the bare key. If
        both are sent, they must be equal.
      schema: { type: string, minLength: 1, pattern: "^[ -~]+$" }
    series:
      name: series
      in: query
      description: >
        The series, such as a tenant: 1 to 63 bytes, compared exactly. Required if the sequence is
        defined WITH SERIES, and refused otherwise.
      schema: { type: string, minLength: 1 }
    onDate:
      name: on_date
      in: query
      description: >
        The date of the document. It selects the period and fills the date fields of the format.
        The default is today in the sequence's time zone.
      schema: { type: string, format: date }
  schemas:
    number:
      description: A string if JavaScript would round it, unless the parameter `numbers` says otherwise.
      type: [integer, string]
      format: int64
      pattern: "^-?[0-9]+$"
    sequence:
      type: object
      required: [name, type, start, increment, minvalue, maxvalue, cycle, cache, strictness]
      additionalProperties: false
      properties:
        name:
          type: string
          description: Schema and name as they are written in SQL.
        last_value:
          allOf: [{ $ref: "#/components/schemas/number" }]
          description: >
            Absent if no number has been drawn, if the sequence has counters, or if the user may
            not read it.
        type: { enum: [smallint, integer, bigint] }
        start: { $ref: "#/components/schemas/number" }
        increment: { $ref: "#/components/schemas/number" }
        minvalue: { $ref: "#/components/schemas/number" }
        maxvalue: { $ref: "#/components/schemas/number" }
        cycle: { type: boolean }
        cache: { $ref: "#/components/schemas/number" }
        strictness:
          enum: [strict, ordered, cached]
          description: The kind of the sequence, which decides on order and gaps.
        keep_keys:
          type: string
          description: How long idempotency keys are kept. Absent if that is 30 days.
        with_series:
          const: true
          description: Like the following options, absent unless it is set.
        per: { enum: [year, month, week, day] }
        starting_month: { $ref: "#/components/schemas/number" }
        starting_day: { $ref: "#/components/schemas/number" }
        dates_in_order: { const: true }
        time_zone: { type: string }
        format: { type: string }
        format_changes:
          type: string
          description: The formats of later periods, as SQL clauses `FORMAT '…' FROM '…'`.
        closed_before:
          type: string
          format: date
          description: The first date that is still open.
        status:
          type: string
          enum: [damaged, loading]
          description: Why the sequence refuses draws. Absent if it does not.
        counters:
          allOf: [{ $ref: "#/components/schemas/number" }]
          description: >
            How many counters the sequence has. Absent for a sequence without series and dates, or
            if the user may not read it.
    problem:
      type: object
      description: Problem details, as in RFC 9457.
      required: [title, status, detail]
      additionalProperties: false
      properties:
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        sqlstate: { type: string, pattern: "^[0-9A-Z]{5}$" }
        hint:
          type: string
          description: A suggested action.
  responses:
    bad:
      description: The name or a parameter is invalid.
      content: *problem
    login:
      description: The credentials are missing or wrong.
      headers:
        WWW-Authenticate:
          schema: { type: string }
      content: *problem
    forbidden:
      description: The user lacks a privilege, or the request's origin or transport is not allowed.
      content: *problem
    missing:
      description: The sequence or schema does not exist.
      content: *problem
    method:
      description: The request used a method that this path does not accept.
      headers:
        Allow:
          description: The methods that the path accepts.
          required: true
          schema: { type: string }
      content: *problem
    largeBody:
      description: The body exceeds 8,192 bytes.
      content: *problem
    longUrl:
      description: The request line exceeds 8,192 bytes.
      content: &text
        text/plain:
          schema: { type: string }
    notForm:
      description: The body is not of type application/x-www-form-urlencoded.
      content: *problem
    largeHeaders:
      description: The headers exceed 8,192 bytes.
      content: *text
    internal:
      description: An internal error; see the node's log. The request may have been executed.
      content: *problem
    busy:
      description: The request was not executed. A retry is safe.
      headers:
        Retry-After:
          description: Seconds to wait before a retry.
          required: true
          schema: { type: integer }
      content: *problem
    unknown:
      description: >
        The request timed out and may have been executed. The hint says how to retry safely.
      content: *problem
