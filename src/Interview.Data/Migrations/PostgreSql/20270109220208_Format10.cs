using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql;

/// <inheritdoc />
public partial class Format10 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropTable(
            name: "question_ratings");

        migrationBuilder.DropColumn(
            name: "option_ids",
            table: "own_questions");

        migrationBuilder.DropColumn(
            name: "tracks_answer_revisions",
            table: "nodes");

        migrationBuilder.DropColumn(
            name: "tracks_learner_revisions",
            table: "nodes");

        migrationBuilder.AddColumn<DateTimeOffset>(
            name: "renewed_at",
            table: "sign_ins",
            type: "timestamp with time zone",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "plays_run",
            table: "live_interviews",
            type: "boolean",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "details",
            table: "emails",
            type: "text",
            nullable: true);

        migrationBuilder.CreateTable(
            name: "presses",
            columns: table => new
            {
                id = table.Column<Guid>(type: "uuid", nullable: false),
                at = table.Column<long>(type: "bigint", nullable: false),
                response = table.Column<string>(type: "text", nullable: true)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_presses", x => x.id);
            });

        migrationBuilder.CreateIndex(
            name: "ix_presses_at",
            table: "presses",
            column: "at");
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropTable(
            name: "presses");

        migrationBuilder.DropColumn(
            name: "renewed_at",
            table: "sign_ins");

        migrationBuilder.DropColumn(
            name: "plays_run",
            table: "live_interviews");

        migrationBuilder.DropColumn(
            name: "details",
            table: "emails");

        migrationBuilder.AddColumn<string>(
            name: "option_ids",
            table: "own_questions",
            type: "text",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "tracks_answer_revisions",
            table: "nodes",
            type: "boolean",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<bool>(
            name: "tracks_learner_revisions",
            table: "nodes",
            type: "boolean",
            nullable: false,
            defaultValue: false);

        migrationBuilder.CreateTable(
            name: "question_ratings",
            columns: table => new
            {
                question_id = table.Column<string>(type: "text", nullable: false),
                deviation = table.Column<double>(type: "double precision", nullable: false),
                value = table.Column<double>(type: "double precision", nullable: false),
                volatility = table.Column<double>(type: "double precision", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_question_ratings", x => x.question_id);
            });
    }
}
