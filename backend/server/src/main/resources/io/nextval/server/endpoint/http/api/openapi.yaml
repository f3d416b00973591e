openapi: 3.1.0
info:
  title: Nextval
  version: "1"
  description: |
    Numbers that are unique and in order, for scripts and machines that speak nothing but HTTP.

    `{sequence}` is a name as it is written in SQL, such as `builds`, `shop.builds` or `"Builds"`,
    percent-encoded. Parameters go in the query string or in a form body, percent-encoded, as
    `curl --data-urlencode "key=$COMMIT"` sends them.
    Whoever has to log in at the client port has to here too, with the same user and password.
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
        - name: key
          in: query
          description: >
            What the number is for, such as a commit. The same key gets the same number, so a retry
            is safe; for 30 days, unless KEEP KEYS of the sequence says another time.
          schema: { type: string, minLength: 1 }
        - name: Idempotency-Key
          in: header
          description: >
            The same as `key`, in printable ASCII: a quoted string (RFC 8941) or the bare key. If
            both are sent, they must be equal.
          schema: { type: string, minLength: 1, pattern: "^[ -~]+$" }
        - name: count
          in: query
          description: How many; all or none. Not together with a key.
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
                count: { type: integer, minimum: 1, maximum: 10000 }
      responses:
        "200":
          description: The number, or a line for each. As JSON if the Accept header prefers it.
          headers:
            Nextval-Warning:
              description: >
                Present if the key's number is void. A Display String (RFC 9651) with the
                parameter `sqlstate`.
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
                        description: Present if the key's number is void.
                  - type: object
                    description: If there is a count.
                    required: [values]
                    additionalProperties: false
                    properties:
                      values:
                        type: array
                        items: { $ref: "#/components/schemas/number" }
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "409":
          description: The sequence has not so many numbers left. None was drawn.
          content: &problem
            application/problem+json:
              schema: { $ref: "#/components/schemas/problem" }
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }

  /v1/sequences/{sequence}:
    parameters:
      - $ref: "#/components/parameters/sequence"
      - $ref: "#/components/parameters/numbers"
    get:
      operationId: look
      summary: Tells how a sequence is, and which number was the last.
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
        "503": { $ref: "#/components/responses/busy" }
        "504": { $ref: "#/components/responses/unknown" }
    put:
      operationId: create
      summary: Creates a sequence, if it is not there.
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
      responses:
        "200":
          description: It was there already, with these options.
          content: *sequence
        "201":
          description: It is there now.
          content: *sequence
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
        "404": { $ref: "#/components/responses/missing" }
        "409":
          description: It is there with other options.
          content: *problem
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
          description: The name of a sequence; the list begins behind it.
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
                    description: Where the list goes on; missing at its end.
                  warning:
                    type: string
                    description: While no majority answers, that the numbers may be old.
        "400": { $ref: "#/components/responses/bad" }
        "401": { $ref: "#/components/responses/login" }
        "403": { $ref: "#/components/responses/forbidden" }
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
        With `string`, a JSON response has its numbers in quotes, because JavaScript rounds
        numbers above 2^53.
      schema: { type: string, enum: [number, string], default: number }
  schemas:
    number:
      description: A string only in the response to a request with `numbers=string`.
      type: [integer, string]
      format: int64
      pattern: "^-?[0-9]+$"
    sequence:
      type: object
      required: [name, type, start, increment, minvalue, maxvalue, cycle, cache]
      additionalProperties: false
      properties:
        name:
          type: string
          description: Schema and name as they are written in SQL.
        last_value:
          allOf: [{ $ref: "#/components/schemas/number" }]
          description: Missing if nothing was drawn, or for users who may not know.
        type: { enum: [smallint, integer, bigint] }
        start: { $ref: "#/components/schemas/number" }
        increment: { $ref: "#/components/schemas/number" }
        minvalue: { $ref: "#/components/schemas/number" }
        maxvalue: { $ref: "#/components/schemas/number" }
        cycle: { type: boolean }
        cache: { $ref: "#/components/schemas/number" }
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
          description: What to do.
  responses:
    bad:
      description: Something is wrong with the name or the parameters.
      content: *problem
    login:
      description: Wrong user or password, or none.
      headers:
        WWW-Authenticate:
          schema: { type: string }
      content: *problem
    forbidden:
      description: Not for this user, or not from here.
      content: *problem
    missing:
      description: There is no such sequence or schema.
      content: *problem
    busy:
      description: Nothing was done; try again.
      headers:
        Retry-After:
          description: Seconds.
          required: true
          schema: { type: integer }
      content: *problem
    unknown:
      description: >
        Nobody answered in time, and it may have been done. The hint tells how to go on.
      content: *problem
