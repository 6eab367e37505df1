using System;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    [DbContext(typeof(PostgreSqlDb))]
    [Migration("20261229044642_Format4")]
    public partial class Format4 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<Guid>(
                name: "answer_revision",
                table: "users",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "failed_code",
                table: "session_items",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "passing_code",
                table: "session_items",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "skips_question_approval",
                table: "organizations",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "tracks_answer_revisions",
                table: "nodes",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "content_hash",
                table: "mock_sessions",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "late_text",
                table: "mock_papers",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<DateTimeOffset>(
                name: "deadline",
                table: "candidates",
                type: "timestamp with time zone",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "published_status",
                table: "candidates",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "days_to_start",
                table: "assessments",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<double>(
                name: "passing_score",
                table: "assessments",
                type: "double precision",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "skips_demographic_survey",
                table: "assessments",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "time_zone",
                table: "assessments",
                type: "text",
                nullable: true);

            migrationBuilder.CreateIndex(
                name: "ix_sessions_user_id_finished_at",
                table: "sessions",
                columns: new[] { "user_id", "finished_at" });

            migrationBuilder.CreateIndex(
                name: "ix_sessions_user_id_mode",
                table: "sessions",
                columns: new[] { "user_id", "mode" });

            migrationBuilder.CreateIndex(
                name: "ix_attempts_user_id_session_id_question_id",
                table: "attempts",
                columns: new[] { "user_id", "session_id", "question_id" },
                filter: "verdict IS NOT NULL");
        }
    }
}
