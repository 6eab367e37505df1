using System;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    [DbContext(typeof(PostgreSqlDb))]
    [Migration("20261227053000_Partners")]
    public partial class Partners : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<Guid>(
                name: "match_id",
                table: "mock_sessions",
                type: "uuid",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "matches",
                columns: table => new
                {
                    id = table.Column<Guid>(type: "uuid", nullable: false),
                    kind = table.Column<string>(type: "text", nullable: false),
                    state = table.Column<string>(type: "text", nullable: false),
                    starts_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    rounds = table.Column<int>(type: "integer", nullable: false),
                    minutes = table.Column<int>(type: "integer", nullable: false),
                    answer_by = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    moves = table.Column<int>(type: "integer", nullable: false),
                    call_key = table.Column<string>(type: "text", nullable: false),
                    link = table.Column<string>(type: "text", nullable: true),
                    has_begun = table.Column<bool>(type: "boolean", nullable: false),
                    waits_since = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    ended_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_matches", x => x.id);
                });

            migrationBuilder.CreateTable(
                name: "partners",
                columns: table => new
                {
                    user_id = table.Column<Guid>(type: "uuid", nullable: false),
                    name = table.Column<string>(type: "text", nullable: false),
                    level = table.Column<string>(type: "text", nullable: false),
                    languages = table.Column<int>(type: "integer", nullable: false),
                    turns = table.Column<string>(type: "text", nullable: false),
                    wish = table.Column<string>(type: "text", nullable: true),
                    is_adult = table.Column<bool>(type: "boolean", nullable: false),
                    takes_questions = table.Column<bool>(type: "boolean", nullable: false),
                    time_zone = table.Column<string>(type: "text", nullable: false),
                    hours = table.Column<string>(type: "text", nullable: false),
                    is_looking = table.Column<bool>(type: "boolean", nullable: false),
                    waits_since = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    active_until = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    asked_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    asked_around_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    in_line_since = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    in_line_until = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                    calendar_key = table.Column<string>(type: "text", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_partners", x => x.user_id);
                    table.ForeignKey(
                        name: "fk_partners_users_user_id",
                        column: x => x.user_id,
                        principalTable: "users",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateTable(
                name: "match_seats",
                columns: table => new
                {
                    match_id = table.Column<Guid>(type: "uuid", nullable: false),
                    user_id = table.Column<Guid>(type: "uuid", nullable: false),
                    level = table.Column<string>(type: "text", nullable: false),
                    was_looking = table.Column<bool>(type: "boolean", nullable: false),
                    asks_first = table.Column<bool>(type: "boolean", nullable: false),
                    mock = table.Column<string>(type: "text", nullable: true),
                    round_id = table.Column<Guid>(type: "uuid", nullable: true),
                    has_agreed = table.Column<bool>(type: "boolean", nullable: false),
                    remind_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    is_reminded = table.Column<bool>(type: "boolean", nullable: false),
                    must_confirm = table.Column<bool>(type: "boolean", nullable: false),
                    note = table.Column<string>(type: "text", nullable: true),
                    news = table.Column<string>(type: "text", nullable: true),
                    arrived_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    seen_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    has_ended = table.Column<bool>(type: "boolean", nullable: false),
                    is_unaware = table.Column<bool>(type: "boolean", nullable: false),
                    owes_interview = table.Column<bool>(type: "boolean", nullable: false),
                    is_kept = table.Column<bool>(type: "boolean", nullable: true),
                    excuse = table.Column<string>(type: "text", nullable: true),
                    is_never_again = table.Column<bool>(type: "boolean", nullable: false),
                    has_sent_feedback = table.Column<bool>(type: "boolean", nullable: false),
                    feedback = table.Column<string>(type: "text", nullable: true),
                    feedback_due_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    feedback_shown_at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: true),
                    report = table.Column<string>(type: "text", nullable: true),
                    report_text = table.Column<string>(type: "text", nullable: true),
                    is_report_unread = table.Column<bool>(type: "boolean", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_match_seats", x => new { x.match_id, x.user_id });
                    table.ForeignKey(
                        name: "fk_match_seats_matches_match_id",
                        column: x => x.match_id,
                        principalTable: "matches",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                    table.ForeignKey(
                        name: "fk_match_seats_users_user_id",
                        column: x => x.user_id,
                        principalTable: "users",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "ix_match_seats_feedback_due_at",
                table: "match_seats",
                column: "feedback_due_at",
                filter: "feedback_due_at IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "ix_match_seats_is_report_unread",
                table: "match_seats",
                column: "is_report_unread",
                filter: "is_report_unread");

            migrationBuilder.CreateIndex(
                name: "ix_match_seats_news",
                table: "match_seats",
                column: "news",
                filter: "news IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "ix_match_seats_user_id",
                table: "match_seats",
                column: "user_id");

            migrationBuilder.CreateIndex(
                name: "ix_matches_state_ended_at",
                table: "matches",
                columns: new[] { "state", "ended_at" });

            migrationBuilder.CreateIndex(
                name: "ix_partners_active_until",
                table: "partners",
                column: "active_until");

            migrationBuilder.CreateIndex(
                name: "ix_partners_calendar_key",
                table: "partners",
                column: "calendar_key",
                unique: true);

            migrationBuilder.CreateIndex(
                name: "ix_partners_in_line_until",
                table: "partners",
                column: "in_line_until");
        }
    }
}
