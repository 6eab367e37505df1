using System;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite
{
    /// <inheritdoc />
    [DbContext(typeof(SqliteDb))]
    [Migration("20270102173008_Format7")]
    public partial class Format7 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<Guid>(
                name: "revision",
                table: "users",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "tracks_learner_revisions",
                table: "nodes",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<int>(
                name: "set_row",
                table: "session_items",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "advance_message",
                table: "question_sets",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "decline_message",
                table: "question_sets",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "is_archived",
                table: "question_sets",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "requested_update",
                table: "question_sets",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "incomplete_source",
                table: "own_questions",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "decision",
                table: "live_interviews",
                type: "TEXT",
                nullable: false,
                defaultValue: "Open");

            migrationBuilder.AddColumn<string>(
                name: "decision_email_state",
                table: "live_interviews",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "decision_message",
                table: "live_interviews",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<long>(
                name: "decision_sent_at",
                table: "live_interviews",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "has_legacy_decision",
                table: "live_interviews",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "sent_decision",
                table: "live_interviews",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "interview_id",
                table: "emails",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "is_round_known",
                table: "decisions",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "has_shared_email",
                table: "candidates",
                type: "INTEGER",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<Guid>(
                name: "replaced_by",
                table: "assessments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "updated_version",
                table: "assessments",
                type: "INTEGER",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "version_map",
                table: "assessments",
                type: "TEXT",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "interview_decisions",
                columns: table => new
                {
                    interview_id = table.Column<Guid>(type: "TEXT", nullable: false),
                    id = table.Column<Guid>(type: "TEXT", nullable: false),
                    by = table.Column<Guid>(type: "TEXT", nullable: false),
                    decision = table.Column<string>(type: "TEXT", nullable: false),
                    reason = table.Column<string>(type: "TEXT", nullable: false),
                    at = table.Column<long>(type: "INTEGER", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_interview_decisions", x => new { x.interview_id, x.id });
                    table.ForeignKey(
                        name: "fk_interview_decisions_live_interviews_interview_id",
                        column: x => x.interview_id,
                        principalTable: "live_interviews",
                        principalColumn: "id",
                        onDelete: ReferentialAction.Cascade);
                });

            migrationBuilder.CreateIndex(
                name: "ix_sessions_quiz_finished_at_deadline",
                table: "sessions",
                columns: new[] { "quiz", "finished_at", "deadline" },
                filter: "deadline IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "ix_sessions_quiz_started_at_deadline",
                table: "sessions",
                columns: new[] { "quiz", "started_at", "deadline" },
                filter: "deadline IS NOT NULL");

            migrationBuilder.CreateIndex(
                name: "ix_reviews_at",
                table: "reviews",
                column: "at");

            migrationBuilder.CreateIndex(
                name: "ix_live_interviews_set_id",
                table: "live_interviews",
                column: "set_id");

            migrationBuilder.CreateIndex(
                name: "ix_candidates_assessment_id_name",
                table: "candidates",
                columns: new[] { "assessment_id", "name" },
                filter: "name IS NULL");

            migrationBuilder.CreateIndex(
                name: "ix_audit_entries_assessment_id_at",
                table: "audit_entries",
                columns: new[] { "assessment_id", "at" });
        }
    }
}
