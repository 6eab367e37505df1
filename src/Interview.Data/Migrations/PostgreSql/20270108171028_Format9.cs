using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql;

/// <inheritdoc />
public partial class Format9 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>(
            name: "report",
            table: "short_interviews",
            type: "text",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "frozen_report",
            table: "mock_sessions",
            type: "text",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "frozen_report",
            table: "live_interviews",
            type: "text",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "is_email_proven",
            table: "candidates",
            type: "boolean",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "told_group",
            table: "candidates",
            type: "text",
            nullable: true);

        migrationBuilder.CreateTable(
            name: "applied_upgrades",
            columns: table => new
            {
                step = table.Column<int>(type: "integer", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_applied_upgrades", x => x.step);
            });

        migrationBuilder.CreateTable(
            name: "chosen_models",
            columns: table => new
            {
                user_id = table.Column<Guid>(type: "uuid", nullable: false),
                address = table.Column<string>(type: "text", nullable: false),
                encrypted_key = table.Column<string>(type: "text", nullable: true),
                model = table.Column<string>(type: "text", nullable: true)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_chosen_models", x => x.user_id);
                table.ForeignKey(
                    name: "fk_chosen_models_users_user_id",
                    column: x => x.user_id,
                    principalTable: "users",
                    principalColumn: "id",
                    onDelete: ReferentialAction.Cascade);
            });

        migrationBuilder.CreateTable(
            name: "takes",
            columns: table => new
            {
                id = table.Column<Guid>(type: "uuid", nullable: false),
                user_id = table.Column<Guid>(type: "uuid", nullable: false),
                topic = table.Column<string>(type: "text", nullable: false),
                situation = table.Column<string>(type: "text", nullable: false),
                number = table.Column<int>(type: "integer", nullable: false),
                counts = table.Column<bool>(type: "boolean", nullable: false),
                script = table.Column<string>(type: "text", nullable: false),
                events = table.Column<string>(type: "text", nullable: false),
                day = table.Column<DateOnly>(type: "date", nullable: false),
                at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                was_run = table.Column<bool>(type: "boolean", nullable: false),
                held = table.Column<bool>(type: "boolean", nullable: true),
                said = table.Column<int>(type: "integer", nullable: true),
                points = table.Column<int>(type: "integer", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_takes", x => x.id);
                table.ForeignKey(
                    name: "fk_takes_users_user_id",
                    column: x => x.user_id,
                    principalTable: "users",
                    principalColumn: "id",
                    onDelete: ReferentialAction.Cascade);
            });

        migrationBuilder.CreateIndex(
            name: "ix_takes_user_id_topic",
            table: "takes",
            columns: new[] { "user_id", "topic" });
    }
}
