openapi: 3.1.1
info:
  title: Bookpost
  version: '2'
  description: |
    To begin: sign up, sign in, and send the token as `Authorization: Bearer <token>`. Then choose a resource, ask when
    it is free and book a time.

    Instants are in UTC, durations in ISO 8601. Unknown fields are refused, and null counts as not given. A list goes on
    as long as its answer has a `next`: send that as `cursor` of the next call.
servers:
  - { url: ., description: Where this file was read from }
security:
  - bearer: []

paths:
  /api/members:
    post:
      tags: [Members]
      summary: Sign up
      description: A mail asks to confirm the address. Operators can leave the password out, to invite people who book
        by telephone; then the mail asks for it.
      security: [{}, { bearer: [] }]
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/SignUp' }
            example: { email: minji@mail.example, name: Min-ji, password: long enough }
      responses:
        '201': { $ref: '#/components/responses/Member' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      tags: [Members]
      summary: Find members (operators, viewers)
      parameters:
        - { name: query, in: query, description: 'Part of a name, address or phone number; a whole address finds its owner only', schema: { type: string } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Members' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/{id}:
    delete:
      tags: [Members]
      summary: Erase a member (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '204': { description: Erased }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/confirm:
    post:
      tags: [Members]
      summary: Confirm an address
      description: Ends all other sessions. Without a session of the member, the old password ends, too. The one that is
        sent here takes its place; if there is none, a mail asks for it.
      security: [{}, { bearer: [] }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Confirmation' } } } }
      responses:
        '204': { description: Confirmed }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/forgot:
    post:
      tags: [Members]
      summary: Ask for a mail to choose a new password
      security: []
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Forgotten' } } } }
      responses:
        '202': { description: The mail leaves if somebody has this address. }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/reset:
    post:
      tags: [Members]
      summary: Choose a new password
      description: Ends all sessions.
      security: []
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/MailedToken' } } } }
      responses:
        '204': { description: Changed }
        default: { $ref: '#/components/responses/Refused' }
  /api/sessions:
    post:
      tags: [Members]
      summary: Sign in
      security: []
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Credentials' }
            example: { email: minji@mail.example, password: long enough }
      responses:
        '201':
          description: A new session. The oldest ends if there are more than 20.
          content: { application/json: { schema: { $ref: '#/components/schemas/Session' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/sessions/current:
    delete:
      tags: [Members]
      summary: Sign out
      responses:
        '204': { description: The session has ended. }
        default: { $ref: '#/components/responses/Refused' }

  /api/members/me:
    get:
      tags: [Me]
      summary: Read my account
      responses:
        '200': { $ref: '#/components/responses/Member' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      tags: [Me]
      summary: Change my name, language, time zone or reminders
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Profile' } } } }
      responses:
        '200': { $ref: '#/components/responses/Member' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      tags: [Me]
      summary: Erase me
      description: Cancels my bookings without a mail, and removes my name and address everywhere.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Password' } } } }
      responses:
        '204': { description: Erased }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/email:
    put:
      tags: [Me]
      summary: Change my address
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Credentials' } } } }
      responses:
        '202': { description: A mail asks to confirm the new address. Until then the old one holds. }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/password:
    put:
      tags: [Me]
      summary: Change my password
      description: Ends my other sessions.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/PasswordChange' } } } }
      responses:
        '204': { description: Changed }
        default: { $ref: '#/components/responses/Refused' }
  /api/members/me/mails:
    get:
      tags: [Me]
      summary: List all mails to me
      responses:
        '200': { $ref: '#/components/responses/Mails' }
        default: { $ref: '#/components/responses/Refused' }

  /api/studio:
    get:
      tags: [Studio]
      summary: Read about the studio
      security: []
      responses:
        '200': { $ref: '#/components/responses/Studio' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      tags: [Studio]
      summary: Change the studio (operators)
      description: Null gives a field its default back.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Studio' } } } }
      responses:
        '200': { $ref: '#/components/responses/Studio' }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources:
    get:
      tags: [Studio]
      summary: List what can be booked
      security: [{}, { bearer: [] }]
      parameters:
        - { name: archived, in: query, description: The archive (operators and viewers), schema: { type: boolean } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Resources' }
        default: { $ref: '#/components/responses/Refused' }
    post:
      tags: [Studio]
      summary: Add a resource (operators)
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ResourceForm' }
            example: { names: { en: Small room, ko: 작은 방 }, hours: { mon: '07:00-13:00, 14:00-22:00' }, lengths: [50] }
      responses:
        '201': { $ref: '#/components/responses/Resource' }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}:
    parameters: [{ $ref: '#/components/parameters/ResourceId' }]
    get:
      tags: [Studio]
      summary: Read a resource
      security: []
      responses:
        '200': { $ref: '#/components/responses/Resource' }
        default: { $ref: '#/components/responses/Refused' }
    patch:
      tags: [Studio]
      summary: Change a resource (operators)
      description: Null gives a field its default back. Bookings stay as they are.
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/ResourceForm' } } } }
      responses:
        '200': { $ref: '#/components/responses/Resource' }
        default: { $ref: '#/components/responses/Refused' }
    delete:
      tags: [Studio]
      summary: Archive a resource (operators)
      description: Nothing new can be booked. Bookings stay as they are.
      responses:
        '204': { description: Archived }
        default: { $ref: '#/components/responses/Refused' }
  /api/resources/{id}/slots:
    get:
      tags: [Studio]
      summary: List free times
      security: []
      parameters:
        - { $ref: '#/components/parameters/ResourceId' }
        - { name: from, in: query, description: 'A day or an instant, by default now', schema: { type: string } }
        - { name: to, in: query, description: 'A day, which is included, or an instant', schema: { type: string } }
        - { name: minutes, in: query, description: By default the shortest length, schema: { type: integer } }
      responses:
        '200': { $ref: '#/components/responses/Slots' }
        default: { $ref: '#/components/responses/Refused' }

  /api/bookings:
    post:
      tags: [Bookings]
      summary: Book a time
      parameters:
        - { name: Idempotency-Key, in: header, description: A repeated request books once., schema: { type: string } }
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Booking' }
            example: { resourceId: 00000000-0000-4000-8000-000000000001,
              start: '2027-01-04T10:00:00Z', end: '2027-01-04T11:00:00Z', note: I bring my own mat. }
      responses:
        '201': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
    get:
      tags: [Bookings]
      summary: List bookings; members see their own
      parameters:
        - { name: status, in: query, schema: { $ref: '#/components/schemas/BookingStatus' } }
        - { name: resourceId, in: query, schema: { type: string, format: uuid } }
        - { name: memberId, in: query, schema: { type: string, format: uuid } }
        - { name: from, in: query, description: Those that end later, schema: { type: string, format: date-time } }
        - { name: to, in: query, description: Those that start earlier, schema: { type: string, format: date-time } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Bookings' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}:
    get:
      tags: [Bookings]
      summary: Read a booking
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/reschedule:
    post:
      tags: [Bookings]
      summary: Move a booking
      parameters: [{ $ref: '#/components/parameters/Id' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Slot' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/cancel:
    post:
      tags: [Bookings]
      summary: Cancel a booking
      parameters: [{ $ref: '#/components/parameters/Id' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Reason' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/approve:
    post:
      tags: [Bookings]
      summary: Approve a booking (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/reject:
    post:
      tags: [Bookings]
      summary: Reject a booking (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Reason' } } } }
      responses:
        '200': { $ref: '#/components/responses/Booking' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/bookings/{id}/mails:
    get:
      tags: [Bookings]
      summary: List the mails about a booking
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mails' }
        default: { $ref: '#/components/responses/Refused' }

  /api/outbox:
    get:
      tags: [Outbox]
      summary: List all mails, newest first (operators, viewers)
      parameters:
        - { name: state, in: query, schema: { $ref: '#/components/schemas/MailState' } }
        - { name: kind, in: query, schema: { type: string } }
        - { name: recipient, in: query, schema: { type: string } }
        - { name: reference, in: query, schema: { type: string, format: uuid } }
        - { name: since, in: query, schema: { type: string, format: date-time } }
        - { $ref: '#/components/parameters/Cursor' }
        - { $ref: '#/components/parameters/Limit' }
      responses:
        '200': { $ref: '#/components/responses/Outbox' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/stats:
    get:
      tags: [Outbox]
      summary: Count the mails and check the relay (operators, viewers)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/pause:
    post:
      tags: [Outbox]
      summary: Pause all sending (operators)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/resume:
    post:
      tags: [Outbox]
      summary: Resume, and try an unreachable relay at once (operators)
      responses:
        '200': { $ref: '#/components/responses/Stats' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/requeue:
    post:
      tags: [Outbox]
      summary: Send dead mails again (operators)
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/DeadMails' } } } }
      responses:
        '200':
          description: '`skipped` counts those that cannot be sent one by one either.'
          content: { application/json: { schema: { $ref: '#/components/schemas/Requeued' } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}:
    get:
      tags: [Outbox]
      summary: Read what happened to a mail (operators, viewers)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/preview:
    get:
      tags: [Outbox]
      summary: See a mail as it would leave now (operators, viewers)
      parameters:
        - { $ref: '#/components/parameters/Id' }
        - { name: part, in: query, schema: { enum: [html, text, calendar, source], default: html } }
      responses:
        '200':
          description: Its tokens are masked.
          content: { text/html: { schema: { type: string } }, text/plain: { schema: { type: string } } }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/requeue:
    post:
      tags: [Outbox]
      summary: Send a dead mail again (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/outbox/{id}/discard:
    post:
      tags: [Outbox]
      summary: Discard a mail that is not being sent (operators)
      parameters: [{ $ref: '#/components/parameters/Id' }]
      responses:
        '200': { $ref: '#/components/responses/Mail' }
        '409': { $ref: '#/components/responses/Conflict' }
        default: { $ref: '#/components/responses/Refused' }
  /api/suppressions:
    get:
      tags: [Outbox]
      summary: List addresses that do not exist, as relays said (operators, viewers)
      parameters: [{ $ref: '#/components/parameters/Cursor' }, { $ref: '#/components/parameters/Limit' }]
      responses:
        '200': { $ref: '#/components/responses/Suppressions' }
        default: { $ref: '#/components/responses/Refused' }
  /api/suppressions/{address}:
    delete:
      tags: [Outbox]
      summary: Send mails to this address again (operators)
      parameters: [{ name: address, in: path, required: true, schema: { type: string } }]
      responses:
        '204': { description: Lifted }
        default: { $ref: '#/components/responses/Refused' }

components:
  securitySchemes:
    bearer: { type: http, scheme: bearer, description: The `token` of a session }

  parameters:
    Id: { name: id, in: path, required: true, schema: { type: string, format: uuid } }
    ResourceId:
      { name: id, in: path, required: true, schema: { type: string }, example: 00000000-0000-4000-8000-000000000001 }
    Cursor: { name: cursor, in: query, description: The `next` of the answer before, schema: { type: string } }
    Limit: { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 200, default: 50 } }

  responses:
    Member: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Member' } } } }
    Studio: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Studio' } } } }
    Resource: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Resource' } } } }
    Booking: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Booking' } } } }
    Mail: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Mail' } } } }
    Stats: { description: OK, content: { application/json: { schema: { $ref: '#/components/schemas/Stats' } } } }
    Members:
      description: By address
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Member' } } } } } }
    Resources:
      description: Oldest first
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Resource' } } } } } }
    Slots:
      description: By start
      content: { application/json: { schema: { type: object, required: [items], properties: {
        items: { type: array, items: { $ref: '#/components/schemas/Slot' } } } } } }
    Bookings:
      description: By start
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Booking' } } } } } }
    Mails:
      description: Oldest first
      content: { application/json: { schema: { type: object, required: [items], properties: {
        items: { type: array, items: { $ref: '#/components/schemas/Mail' } } } } } }
    Outbox:
      description: Newest first
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Mail' } } } } } }
    Suppressions:
      description: By address
      content: { application/json: { schema: { type: object, required: [items, next], properties: {
        next: { $ref: '#/components/schemas/Next' },
        items: { type: array, items: { $ref: '#/components/schemas/Suppression' } } } } } }
    Conflict:
      description: It cannot be done as things are; `type` says why.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Refused:
      description: '400 something is wrong or missing, 401 no session, 403 not allowed, 404 not there, 413 too large,
        415 not JSON, 429 too often, 503 our fault. The last two say in `Retry-After` how many seconds to wait.'
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties: { status: { enum: [400, 401, 403, 404, 412, 413, 415, 429, 500, 503] } }

  schemas:
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type:
          type: string
          description: |
            `urn:bookpost:problem:` and a code: invalid-request, unauthenticated, forbidden, email-unconfirmed,
            not-found, method-not-allowed, payload-too-large, unsupported-media-type, too-many-requests, unavailable;
            with 409 email-taken, slot-taken, outside-hours, off-grid, too-soon, too-far-ahead, too-many-bookings,
            wrong-state, idempotency-conflict, suppressed.
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: For people }
        errors:
          type: array
          items: { type: object, properties: { field: { type: string }, message: { type: string } } }
        alternatives:
          type: array
          items: { $ref: '#/components/schemas/Slot' }
          description: Free times in place of one that cannot be had, nearest first
    Next: { type: [string, 'null'], description: The `cursor` of the next call; null at the end }
    Id: { type: string, format: uuid }
    Time: { type: string, format: date-time }
    Email: { type: string, examples: [minji@mail.example] }
    NewPassword: { type: string, minLength: 10, maxLength: 128 }
    Locale: { type: string, enum: [en, ko] }
    TimeZone: { type: string, examples: [Asia/Seoul] }
    Text: { type: object, properties: { en: { type: string }, ko: { type: string } } }
    SignUp:
      type: object
      required: [email, name]
      properties:
        email: { $ref: '#/components/schemas/Email' }
        name: { type: string, maxLength: 100 }
        password: { $ref: '#/components/schemas/NewPassword' }
        phone: { type: string, maxLength: 100, description: Only the studio sees it. }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
    Credentials:
      type: object
      required: [email, password]
      properties: { email: { $ref: '#/components/schemas/Email' }, password: { type: string } }
    Forgotten: { type: object, required: [email], properties: { email: { $ref: '#/components/schemas/Email' } } }
    Password: { type: object, required: [password], properties: { password: { type: string } } }
    PasswordChange:
      type: object
      required: [password, newPassword]
      properties: { password: { type: string }, newPassword: { $ref: '#/components/schemas/NewPassword' } }
    Confirmation:
      type: object
      required: [token]
      properties:
        token: { type: string }
        password: { $ref: '#/components/schemas/NewPassword' }
        currentPassword: { type: string, description: Required to confirm an address change without the member's session }
    Override:
      type: boolean
      writeOnly: true
      description: Operators only. Ignores the notice period and horizon, and allows a time that has already started.
    MailedToken:
      type: object
      required: [token]
      properties: { token: { type: string }, password: { $ref: '#/components/schemas/NewPassword' } }
    Profile:
      type: object
      properties:
        name: { type: string, maxLength: 100 }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        reminders: { type: boolean }
    Session:
      type: object
      required: [token, expiresAt, member]
      properties:
        token: { type: string }
        expiresAt: { $ref: '#/components/schemas/Time' }
        member: { $ref: '#/components/schemas/Member' }
    Member:
      type: object
      required: [id, email, name, locale, timeZone, role, emailConfirmed, reminders]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        email: { $ref: '#/components/schemas/Email' }
        name: { type: string }
        phone: { type: string, description: For operators and viewers }
        locale: { $ref: '#/components/schemas/Locale' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        role: { type: string, enum: [member, viewer, operator] }
        emailConfirmed: { type: boolean }
        reminders: { type: boolean }
    Studio:
      type: object
      properties:
        names: { $ref: '#/components/schemas/Text' }
        intro: { $ref: '#/components/schemas/Text' }
        address: { $ref: '#/components/schemas/Text' }
        phone: { type: string }
        privacyUrl: { type: string }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        closures: { $ref: '#/components/schemas/Closures' }
    Closures:
      type: array
      description: Days or times without openings, on the clocks of the venue
      items:
        type: object
        required: [from, to]
        properties: { from: { type: string, examples: ['2027-05-01'] }, to: { type: string }, reason: { type: string } }
    ResourceForm:
      type: object
      properties:
        id: { $ref: '#/components/schemas/Id', readOnly: true }
        name: { type: string, description: In the language of `Accept-Language` }
        names: { $ref: '#/components/schemas/Text' }
        section: { $ref: '#/components/schemas/Text', description: The heading under which it is listed }
        descriptions: { $ref: '#/components/schemas/Text' }
        locations: { $ref: '#/components/schemas/Text' }
        timeZone: { $ref: '#/components/schemas/TimeZone' }
        capacity: { type: integer, description: Bookings at the same time }
        approval: { type: string, enum: [automatic, manual] }
        holdTime: { type: string, format: duration, description: How long a booking waits for approval }
        reminderLead: { type: string, format: duration, description: How long before the start; PT0S for none }
        archived: { type: boolean }
        hours:
          description: |
            By day. A day that is left out or empty is closed; without hours it is always open.
            `9am-6pm` and the like are read too, and answered in the form of the example.
          type: object
          additionalProperties: { type: string }
          examples: [{ mon: '07:00-13:00, 14:00-22:00', fri: '22:00-02:00' }]
        closures: { $ref: '#/components/schemas/Closures' }
        lengths: { type: array, items: { type: integer }, description: In minutes; none means any }
        everyMinutes: { type: integer, description: 'Between starts, counted from each opening' }
        breakMinutes: { type: integer, description: After each booking }
        noticeHours: { type: integer, description: 'How long before the start it is too late to book, but for operators' }
        horizonDays: { type: integer, description: How long before the start it is too early to book }
        freeCancelHours: { type: integer, description: 'Shown, not enforced' }
        maxPerMember: { type: integer, description: Bookings ahead; 0 means any number }
    Resource: { $ref: '#/components/schemas/ResourceForm', required: [id, name, timeZone, capacity, approval, lengths] }
    Slot:
      type: object
      required: [start, end]
      properties:
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        override: { $ref: '#/components/schemas/Override' }
        free: { type: integer, readOnly: true, description: How many can be booked at this time }
    BookingStatus: { type: string, enum: [PENDING, CONFIRMED, FAILED, CANCELLED] }
    Booking:
      type: object
      required: [resourceId, start, end]
      properties:
        id: { $ref: '#/components/schemas/Id', readOnly: true }
        resourceId: { $ref: '#/components/schemas/Id' }
        memberId: { $ref: '#/components/schemas/Id', description: Operators can book for others. }
        override: { $ref: '#/components/schemas/Override' }
        note: { type: string, maxLength: 2000 }
        title: { type: string, writeOnly: true, deprecated: true, description: The same as `note` }
        start: { $ref: '#/components/schemas/Time' }
        end: { $ref: '#/components/schemas/Time' }
        status: { $ref: '#/components/schemas/BookingStatus', readOnly: true }
        failure: { type: string, enum: [REJECTED, HOLD_EXPIRED], readOnly: true }
        cancelledBy: { type: string, enum: [MEMBER, OPERATOR], readOnly: true }
        reason: { type: string, readOnly: true }
        holdUntil: { $ref: '#/components/schemas/Time', readOnly: true, description: The end of waiting for approval }
        revision: { type: integer, readOnly: true, description: Counts the changes }
        statusFixedAt: { $ref: '#/components/schemas/Time', readOnly: true, description: The last change }
        createdAt: { $ref: '#/components/schemas/Time', readOnly: true }
    Reason: { type: object, properties: { reason: { type: string, maxLength: 500 } } }
    MailState: { type: string, enum: [PENDING, SENDING, PUBLISHED, DEAD, SENT, WITHDRAWN, EXPIRED, DISCARDED] }
    MailReason:
      type: string
      enum: [REFUSED, NO_SUCH_ADDRESS, ATTEMPTS, GIVEN_UP, LOST, UNSENDABLE, SUPPRESSED, OPERATOR, TOO_OLD]
    Mail:
      type: object
      required: [id, kind, reference, state, attempts, enqueuedAt]
      properties:
        id: { $ref: '#/components/schemas/Id' }
        kind: { type: string, examples: [booking-confirmed] }
        reference: { $ref: '#/components/schemas/Id', description: The booking or member that it is about }
        state: { $ref: '#/components/schemas/MailState' }
        attempts: { type: integer }
        enqueuedAt: { $ref: '#/components/schemas/Time' }
        nextAttemptAt: { $ref: '#/components/schemas/Time' }
        finishedAt: { $ref: '#/components/schemas/Time' }
        recipient: { type: string, description: 'This and all that follows: for operators and viewers' }
        locale: { $ref: '#/components/schemas/Locale' }
        group: { type: string, description: Its mails leave one after another. }
        uncertain: { type: boolean, description: It may have been delivered twice. }
        reasonCode: { $ref: '#/components/schemas/MailReason' }
        lastError: { type: string }
        lastReplyCode: { type: integer }
        reply: { type: string }
        log:
          type: array
          description: The latest ten attempts
          items:
            type: object
            properties: { at: { $ref: '#/components/schemas/Time' }, code: { type: integer }, text: { type: string } }
    DeadMails:
      type: object
      description: Either `all`, or a filter
      properties:
        all: { type: boolean }
        kind: { type: string }
        reasonCode: { $ref: '#/components/schemas/MailReason' }
        deadBefore: { $ref: '#/components/schemas/Time' }
        dryRun: { type: boolean, description: Only count }
    Requeued:
      type: object
      properties: { matched: { type: integer }, requeued: { type: integer }, skipped: { type: integer } }
    Stats:
      type: object
      properties:
        pending: { type: integer }
        due: { type: integer, description: 'Pending, and could leave now' }
        sending: { type: integer }
        published: { type: integer, description: Waiting in Kafka }
        dead: { type: integer }
        oldestDueSeconds: { type: integer }
        paused: { type: boolean }
        relay:
          type: object
          properties:
            state:
              type: string
              enum: [UNKNOWN, REACHABLE, REJECTING, SENDER_REFUSED, PASSWORD_REFUSED, NOT_ENCRYPTED, UNREACHABLE]
            since: { type: [string, 'null'], format: date-time }
            lastError: { type: [string, 'null'] }
    Suppression:
      type: object
      properties:
        address: { type: string }
        reply: { type: string, description: What the relay said }
        suppressedAt: { $ref: '#/components/schemas/Time' }
